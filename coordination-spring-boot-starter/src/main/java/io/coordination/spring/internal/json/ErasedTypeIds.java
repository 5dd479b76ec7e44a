package io.coordination.spring.internal.json;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.GeneratorSettings;
import tools.jackson.databind.cfg.SerializationContexts;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.SerializationContextExt;
import tools.jackson.databind.ser.SerializerCache;
import tools.jackson.databind.ser.SerializerFactory;
import tools.jackson.databind.util.NameTransformer;

/**
 * Applies {@link ErasedTypes} to Jackson 3.
 *
 * <p>This replaces the lookup of serializers, because a {@code ValueSerializerModifier} does not see classes with
 * {@code @JsonSerialize}.
 */
final class ErasedTypeIds extends SerializationContexts {

    private static final long serialVersionUID = 1L;

    ErasedTypeIds() {}

    private ErasedTypeIds(
            TokenStreamFactory streamFactory, SerializerFactory serializerFactory, SerializerCache cache) {
        super(streamFactory, serializerFactory, cache);
    }

    @Override
    protected SerializationContexts forMapper(
            Object mapper,
            TokenStreamFactory streamFactory,
            SerializerFactory serializerFactory,
            SerializerCache cache) {
        return new ErasedTypeIds(streamFactory, serializerFactory, cache);
    }

    @Override
    public SerializationContextExt createContext(SerializationConfig config, GeneratorSettings settings) {
        return new Context(config, settings);
    }

    private final class Context extends SerializationContextExt {

        Context(SerializationConfig config, GeneratorSettings settings) {
            super(
                    ErasedTypeIds.this._streamFactory,
                    config,
                    settings,
                    ErasedTypeIds.this._serializerFactory,
                    ErasedTypeIds.this._cache);
        }

        @Override
        public ValueSerializer<Object> findPrimaryPropertySerializer(JavaType type, @Nullable BeanProperty property) {
            return withTypeId(super.findPrimaryPropertySerializer(type, property), type, property);
        }

        @Override
        public ValueSerializer<Object> findPrimaryPropertySerializer(Class<?> type, @Nullable BeanProperty property) {
            return withTypeId(super.findPrimaryPropertySerializer(type, property), constructType(type), property);
        }

        @Override
        public ValueSerializer<Object> findContentValueSerializer(JavaType type, @Nullable BeanProperty property) {
            return withTypeId(super.findContentValueSerializer(type, property), type, property);
        }

        @Override
        public ValueSerializer<Object> findContentValueSerializer(Class<?> type, @Nullable BeanProperty property) {
            return withTypeId(super.findContentValueSerializer(type, property), constructType(type), property);
        }

        /**
         * Wraps the serializer so that it writes a type id, if the declared type is erased.
         *
         * @param property null if the payload itself is a collection, map or similar container
         */
        private ValueSerializer<Object> withTypeId(
                ValueSerializer<Object> serializer, JavaType type, @Nullable BeanProperty property) {
            TypeSerializer typeSerializer =
                    property == null || isErased(property.getMember()) ? findTypeSerializer(type) : null;
            if (typeSerializer == null || !ErasedTypes.canWriteId(serializer, ValueSerializer.class)) {
                return serializer;
            }
            var resolver = typeSerializer.getTypeIdResolver();
            return resolver != null && ErasedTypes.isClassName(resolver.getMechanism())
                    ? serializer
                    : new IdWriter(serializer, typeSerializer.forProperty(this, property));
        }

        /** An annotation on the property takes precedence, even if it specifies that no type id is written. */
        private boolean isErased(@Nullable AnnotatedMember property) {
            return property != null
                    && getAnnotationIntrospector().findPolymorphicTypeInfo(getConfig(), property) == null
                    && ErasedTypes.isErased(property.getMember());
        }
    }

    /**
     * Writes a value with the type id of its runtime class, unless its declared type already requires an id. Jackson's
     * own wrapper does not support unwrapping or the check for empty values.
     */
    private static final class IdWriter extends ValueSerializer<Object> {

        private final ValueSerializer<Object> serializer;
        private final TypeSerializer typeSerializer;

        @SuppressWarnings("unchecked")
        IdWriter(ValueSerializer<?> serializer, TypeSerializer typeSerializer) {
            this.serializer = (ValueSerializer<Object>) serializer;
            this.typeSerializer = typeSerializer;
        }

        @Override
        public void serialize(Object value, JsonGenerator json, SerializationContext context) {
            serializer.serializeWithType(value, json, context, typeSerializer);
        }

        @Override
        public void serializeWithType(
                Object value, JsonGenerator json, SerializationContext context, TypeSerializer declared) {
            serializer.serializeWithType(value, json, context, declared);
        }

        @Override
        public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
            return new IdWriter(context.handleSecondaryContextualization(serializer, property), typeSerializer);
        }

        @Override
        public @Nullable ValueSerializer<?> withIgnoredProperties(Set<String> names) {
            ValueSerializer<?> changed = serializer.withIgnoredProperties(names);
            return changed == null ? null : new IdWriter(changed, typeSerializer);
        }

        /** An unwrapped value cannot carry a type id. */
        @Override
        public ValueSerializer<Object> unwrappingSerializer(NameTransformer names) {
            return serializer.unwrappingSerializer(names);
        }

        @Override
        public boolean isEmpty(SerializationContext context, Object value) {
            return serializer.isEmpty(context, value);
        }

        @Override
        public boolean usesObjectId() {
            return serializer.usesObjectId();
        }
    }
}
