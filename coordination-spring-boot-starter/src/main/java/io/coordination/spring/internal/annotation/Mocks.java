package io.coordination.spring.internal.annotation;

import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Detects beans that a test has replaced with a Mockito mock. Annotations on their methods have no effect. A spy does
 * not count as a mock, because it calls the real methods.
 */
public final class Mocks {

    private static final @Nullable Method MOCKING_DETAILS_METHOD = findMockingDetailsMethod();

    private Mocks() {}

    public static boolean isMock(@Nullable Object bean) {
        if (MOCKING_DETAILS_METHOD == null || bean == null) {
            return false;
        }
        Object details = Objects.requireNonNull(ReflectionUtils.invokeMethod(MOCKING_DETAILS_METHOD, null, bean));
        return invokeBoolean("isMock", details) && !invokeBoolean("isSpy", details);
    }

    private static boolean invokeBoolean(String methodName, Object details) {
        Method method = ReflectionUtils.findMethod(details.getClass(), methodName);
        return Boolean.TRUE.equals(ReflectionUtils.invokeMethod(Objects.requireNonNull(method), details));
    }

    private static @Nullable Method findMockingDetailsMethod() {
        try {
            Class<?> mockito = ClassUtils.forName("org.mockito.Mockito", Mocks.class.getClassLoader());
            return ReflectionUtils.findMethod(mockito, "mockingDetails", Object.class);
        } catch (ClassNotFoundException | LinkageError mockitoAbsent) {
            return null;
        }
    }
}
