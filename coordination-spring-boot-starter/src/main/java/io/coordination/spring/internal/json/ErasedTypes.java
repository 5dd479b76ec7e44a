package io.coordination.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.coordination.causal.internal.PayloadShape;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The rules for adding the type ids that Jackson omits in generic payloads. Jackson writes an id only if the declared
 * type of a value has {@code @JsonTypeInfo}. The publisher of an {@code Envelope<Payment>} knows only the erased type,
 * but the listener needs the id. A value whose declared type is erased is therefore written with the id of its runtime
 * class.
 */
final class ErasedTypes {

    private ErasedTypes() {}

    static boolean isErased(@Nullable Member property) {
        return property instanceof Method getter
                ? PayloadShape.hasTypeVariable(getter.getGenericReturnType())
                : property instanceof Field field && PayloadShape.hasTypeVariable(field.getGenericType());
    }

    /**
     * Returns whether the type id is a class name. Listeners reject class names, but if the id is omitted, they can
     * still read the value as its {@code defaultImpl}.
     */
    static boolean isClassName(JsonTypeInfo.Id kind) {
        return kind == JsonTypeInfo.Id.CLASS || kind == JsonTypeInfo.Id.MINIMAL_CLASS;
    }

    /**
     * Returns whether a serializer overrides {@code serializeWithType}, which throws an exception in Jackson's base
     * class. A serializer that does not override it may write the id as an ordinary property.
     */
    static boolean canWriteId(Object serializer, Class<?> baseClass) {
        return Arrays.stream(serializer.getClass().getMethods())
                .noneMatch(method ->
                        method.getName().equals("serializeWithType") && method.getDeclaringClass() == baseClass);
    }
}
