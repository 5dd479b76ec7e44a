package io.coordination.spring.internal.json;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.GeneratorSettings;
import tools.jackson.databind.cfg.SerializationContexts;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.SerializationContextExt;
import tools.jackson.databind.ser.SerializerCache;
import tools.jackson.databind.ser.SerializerFactory;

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
            return typeSerializer.getTypeIdResolver() != null
                            && ErasedTypes.isClassName(
                                    typeSerializer.getTypeIdResolver().getMechanism())
                    ? serializer
                    : new TypeIdWriter(serializer, typeSerializer.forProperty(this, property));
        }

        /** An annotation on the property takes precedence, even if it specifies that no type id is written. */
        private boolean isErased(@Nullable AnnotatedMember property) {
            return property != null
                    && getAnnotationIntrospector().findPolymorphicTypeInfo(getConfig(), property) == null
                    && ErasedTypes.isErased(property.getMember());
        }
    }
}
