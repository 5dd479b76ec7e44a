package io.coordination.spring.internal.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.CacheProvider;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.DefaultSerializerProvider;
import com.fasterxml.jackson.databind.ser.SerializerFactory;
import com.fasterxml.jackson.databind.util.NameTransformer;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies {@link ErasedTypes} to Jackson 2, as {@link ErasedTypeIds} does to Jackson 3. */
final class Jackson2TypeIds extends DefaultSerializerProvider {

    private static final long serialVersionUID = 1L;

    /** Copies the null and key serializers of the original. */
    Jackson2TypeIds(DefaultSerializerProvider original) {
        super(original);
    }

    private Jackson2TypeIds(Jackson2TypeIds original, CacheProvider caches) {
        super(original, caches);
    }

    private Jackson2TypeIds(Jackson2TypeIds original, SerializationConfig config, SerializerFactory serializerFactory) {
        super(original, config, serializerFactory);
    }

    @Override
    public DefaultSerializerProvider copy() {
        return new Jackson2TypeIds(this);
    }

    @Override
    public DefaultSerializerProvider withCaches(CacheProvider caches) {
        return new Jackson2TypeIds(this, caches);
    }

    @Override
    public DefaultSerializerProvider createInstance(SerializationConfig config, SerializerFactory serializerFactory) {
        return new Jackson2TypeIds(this, config, serializerFactory);
    }

    @Override
    public JsonSerializer<Object> findPrimaryPropertySerializer(JavaType type, @Nullable BeanProperty property)
            throws JsonMappingException {
        return withTypeId(super.findPrimaryPropertySerializer(type, property), type, property);
    }

    @Override
    public JsonSerializer<Object> findPrimaryPropertySerializer(Class<?> type, @Nullable BeanProperty property)
            throws JsonMappingException {
        return withTypeId(super.findPrimaryPropertySerializer(type, property), constructType(type), property);
    }

    @Override
    public JsonSerializer<Object> findContentValueSerializer(JavaType type, @Nullable BeanProperty property)
            throws JsonMappingException {
        return withTypeId(super.findContentValueSerializer(type, property), type, property);
    }

    @Override
    public JsonSerializer<Object> findContentValueSerializer(Class<?> type, @Nullable BeanProperty property)
            throws JsonMappingException {
        return withTypeId(super.findContentValueSerializer(type, property), constructType(type), property);
    }

    private JsonSerializer<Object> withTypeId(
            JsonSerializer<Object> serializer, JavaType type, @Nullable BeanProperty property)
            throws JsonMappingException {
        TypeSerializer typeSerializer =
                property == null || isErased(property.getMember()) ? findTypeSerializer(type) : null;
        if (typeSerializer == null || !ErasedTypes.canWriteId(serializer, JsonSerializer.class)) {
            return serializer;
        }
        var resolver = typeSerializer.getTypeIdResolver();
        return resolver != null && ErasedTypes.isClassName(resolver.getMechanism())
                ? serializer
                : new IdWriter(serializer, typeSerializer.forProperty(property));
    }

    private boolean isErased(@Nullable AnnotatedMember property) {
        return property != null
                && getAnnotationIntrospector().findPolymorphicTypeInfo(getConfig(), property) == null
                && ErasedTypes.isErased(property.getMember());
    }

    /** The counterpart of the writer in {@link ErasedTypeIds}. */
    private static final class IdWriter extends JsonSerializer<Object> implements ContextualSerializer {

        private final JsonSerializer<Object> serializer;
        private final TypeSerializer typeSerializer;

        @SuppressWarnings("unchecked")
        IdWriter(JsonSerializer<?> serializer, TypeSerializer typeSerializer) {
            this.serializer = (JsonSerializer<Object>) serializer;
            this.typeSerializer = typeSerializer;
        }

        @Override
        public void serialize(Object value, JsonGenerator json, SerializerProvider context) throws IOException {
            serializer.serializeWithType(value, json, context, typeSerializer);
        }

        @Override
        public void serializeWithType(
                Object value, JsonGenerator json, SerializerProvider context, TypeSerializer declared)
                throws IOException {
            serializer.serializeWithType(value, json, context, declared);
        }

        @Override
        public JsonSerializer<?> createContextual(SerializerProvider context, @Nullable BeanProperty property)
                throws JsonMappingException {
            return new IdWriter(context.handleSecondaryContextualization(serializer, property), typeSerializer);
        }

        @Override
        public @Nullable JsonSerializer<?> withIgnoredProperties(Set<String> names) {
            JsonSerializer<?> changed = serializer.withIgnoredProperties(names);
            return changed == null ? null : new IdWriter(changed, typeSerializer);
        }

        @Override
        public JsonSerializer<Object> unwrappingSerializer(NameTransformer names) {
            return serializer.unwrappingSerializer(names);
        }

        @Override
        public boolean isEmpty(SerializerProvider context, Object value) {
            return serializer.isEmpty(context, value);
        }

        @Override
        public boolean usesObjectId() {
            return serializer.usesObjectId();
        }
    }
}
