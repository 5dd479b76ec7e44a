package io.coordination.spring.message;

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
 * <p>This replaces the lookup of serializers, because a {@code ValueSerializerModifier} does not see classes with {@code @JsonSerialize}.
 */
final class ErasedTypeIds extends SerializationContexts {

    private static final long serialVersionUID = 1L;

    ErasedTypeIds() {}

    private ErasedTypeIds(TokenStreamFactory streams, SerializerFactory serializers, SerializerCache cache) {
        super(streams, serializers, cache);
    }

    @Override
    protected SerializationContexts forMapper(
            Object mapper, TokenStreamFactory streams, SerializerFactory serializers, SerializerCache cache) {
        return new ErasedTypeIds(streams, serializers, cache);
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
            return withId(super.findPrimaryPropertySerializer(type, property), type, property);
        }

        @Override
        public ValueSerializer<Object> findPrimaryPropertySerializer(Class<?> type, @Nullable BeanProperty property) {
            return withId(super.findPrimaryPropertySerializer(type, property), constructType(type), property);
        }

        @Override
        public ValueSerializer<Object> findContentValueSerializer(JavaType type, @Nullable BeanProperty property) {
            return withId(super.findContentValueSerializer(type, property), type, property);
        }

        @Override
        public ValueSerializer<Object> findContentValueSerializer(Class<?> type, @Nullable BeanProperty property) {
            return withId(super.findContentValueSerializer(type, property), constructType(type), property);
        }

        /** @param property null if the payload itself is a collection, map or similar container */
        private ValueSerializer<Object> withId(
                ValueSerializer<Object> serializer, JavaType type, @Nullable BeanProperty property) {
            TypeSerializer id = property == null || isErased(property.getMember()) ? findTypeSerializer(type) : null;
            if (id == null || !ErasedTypes.canWriteId(serializer, ValueSerializer.class)) {
                return serializer;
            }
            return id.getTypeIdResolver() != null
                            && ErasedTypes.isClassName(id.getTypeIdResolver().getMechanism())
                    ? serializer
                    : new TypeIdWriter(serializer, id.forProperty(this, property));
        }

        /** An annotation on the property takes precedence, even if it specifies that no type id is written. */
        private boolean isErased(@Nullable AnnotatedMember property) {
            return property != null
                    && getAnnotationIntrospector().findPolymorphicTypeInfo(getConfig(), property) == null
                    && ErasedTypes.isErased(property.getMember());
        }
    }
}
