package io.coordination.spring.message;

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

    private Jackson2TypeIds(Jackson2TypeIds original, SerializationConfig config, SerializerFactory serializers) {
        super(original, config, serializers);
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
    public DefaultSerializerProvider createInstance(SerializationConfig config, SerializerFactory serializers) {
        return new Jackson2TypeIds(this, config, serializers);
    }

    @Override
    public JsonSerializer<Object> findPrimaryPropertySerializer(JavaType type, @Nullable BeanProperty property)
            throws JsonMappingException {
        return withId(super.findPrimaryPropertySerializer(type, property), type, property);
    }

    @Override
    public JsonSerializer<Object> findPrimaryPropertySerializer(Class<?> type, @Nullable BeanProperty property)
            throws JsonMappingException {
        return withId(super.findPrimaryPropertySerializer(type, property), constructType(type), property);
    }

    @Override
    public JsonSerializer<Object> findContentValueSerializer(JavaType type, @Nullable BeanProperty property)
            throws JsonMappingException {
        return withId(super.findContentValueSerializer(type, property), type, property);
    }

    @Override
    public JsonSerializer<Object> findContentValueSerializer(Class<?> type, @Nullable BeanProperty property)
            throws JsonMappingException {
        return withId(super.findContentValueSerializer(type, property), constructType(type), property);
    }

    private JsonSerializer<Object> withId(
            JsonSerializer<Object> serializer, JavaType type, @Nullable BeanProperty property)
            throws JsonMappingException {
        TypeSerializer id = property == null || isErased(property.getMember()) ? findTypeSerializer(type) : null;
        if (id == null || !ErasedTypes.canWriteId(serializer, JsonSerializer.class)) {
            return serializer;
        }
        return id.getTypeIdResolver() != null
                        && ErasedTypes.isClassName(id.getTypeIdResolver().getMechanism())
                ? serializer
                : new IdWriter(serializer, id.forProperty(property));
    }

    private boolean isErased(@Nullable AnnotatedMember property) {
        return property != null
                && getAnnotationIntrospector().findPolymorphicTypeInfo(getConfig(), property) == null
                && ErasedTypes.isErased(property.getMember());
    }

    /** The counterpart of {@link TypeIdWriter}. */
    private static final class IdWriter extends JsonSerializer<Object> implements ContextualSerializer {

        private final JsonSerializer<Object> serializer;
        private final TypeSerializer id;

        @SuppressWarnings("unchecked")
        IdWriter(JsonSerializer<?> serializer, TypeSerializer id) {
            this.serializer = (JsonSerializer<Object>) serializer;
            this.id = id;
        }

        @Override
        public void serialize(Object value, JsonGenerator json, SerializerProvider context) throws IOException {
            serializer.serializeWithType(value, json, context, id);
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
            return new IdWriter(context.handleSecondaryContextualization(serializer, property), id);
        }

        @Override
        public @Nullable JsonSerializer<?> withIgnoredProperties(Set<String> names) {
            JsonSerializer<?> changed = serializer.withIgnoredProperties(names);
            return changed == null ? null : new IdWriter(changed, id);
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
