package io.coordination.spring.message;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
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

/**
 * Writes the type ids that Jackson omits in generic payloads. Jackson writes an id if the declared type of a value has {@code @JsonTypeInfo}. The publisher of an {@code
 * Envelope<Payment>} has only the erased type, but the listener needs the id. So a value whose declared type is erased gets the id of its own class.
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

        /** @param property null within a payload that is itself a collection, a map or the like */
        private ValueSerializer<Object> withId(
                ValueSerializer<Object> serializer, JavaType type, @Nullable BeanProperty property) {
            TypeSerializer id = property == null || isErased(property.getMember()) ? findTypeSerializer(type) : null;
            return id == null || isClassName(id) || !canWriteId(serializer)
                    ? serializer
                    : new TypeIdWriter(serializer, id.forProperty(this, property));
        }

        /** An annotation on the property decides for itself, also that there is no id. */
        private boolean isErased(@Nullable AnnotatedMember property) {
            if (property == null
                    || getAnnotationIntrospector().findPolymorphicTypeInfo(getConfig(), property) != null) {
                return false;
            }
            Member member = property.getMember();
            return member instanceof Method getter
                    ? hasVariable(getter.getGenericReturnType())
                    : member instanceof Field field && hasVariable(field.getGenericType());
        }
    }

    private static boolean hasVariable(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Arrays.stream(generic.getActualTypeArguments()).anyMatch(ErasedTypeIds::hasVariable);
        }
        if (type instanceof WildcardType wildcard) {
            return hasVariable(wildcard.getUpperBounds()[0]);
        }
        if (type instanceof GenericArrayType array) {
            return hasVariable(array.getGenericComponentType());
        }
        return type instanceof TypeVariable;
    }

    /** Listeners refuse class names. Without one they can still read the value as its {@code defaultImpl}. */
    private static boolean isClassName(TypeSerializer id) {
        JsonTypeInfo.Id kind = id.getTypeIdResolver() == null
                ? JsonTypeInfo.Id.NONE
                : id.getTypeIdResolver().getMechanism();
        return kind == JsonTypeInfo.Id.CLASS || kind == JsonTypeInfo.Id.MINIMAL_CLASS;
    }

    /** The inherited method throws. A serializer that does not override it may write the id as an ordinary property. */
    private static boolean canWriteId(ValueSerializer<?> serializer) {
        Method write = ClassUtils.getMethodIfAvailable(
                serializer.getClass(),
                "serializeWithType",
                Object.class,
                JsonGenerator.class,
                SerializationContext.class,
                TypeSerializer.class);
        return write == null || write.getDeclaringClass() != ValueSerializer.class;
    }
}
