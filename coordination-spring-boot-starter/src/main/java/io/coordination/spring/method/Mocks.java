package io.coordination.spring.method;

import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Detects beans that a test has replaced with a Mockito mock. Annotations on their methods have no effect. A spy does
 * not count as a mock, because it calls the real methods.
 */
final class Mocks {

    private static final @Nullable Method DETAILS = details();

    private Mocks() {}

    static boolean isMock(@Nullable Object bean) {
        if (DETAILS == null || bean == null) {
            return false;
        }
        Object details = Objects.requireNonNull(ReflectionUtils.invokeMethod(DETAILS, null, bean));
        return is("isMock", details) && !is("isSpy", details);
    }

    private static boolean is(String question, Object details) {
        Method method = ReflectionUtils.findMethod(details.getClass(), question);
        return Boolean.TRUE.equals(ReflectionUtils.invokeMethod(Objects.requireNonNull(method), details));
    }

    private static @Nullable Method details() {
        try {
            Class<?> mockito = ClassUtils.forName("org.mockito.Mockito", Mocks.class.getClassLoader());
            return ReflectionUtils.findMethod(mockito, "mockingDetails", Object.class);
        } catch (ClassNotFoundException | LinkageError notThere) {
            return null;
        }
    }
}
