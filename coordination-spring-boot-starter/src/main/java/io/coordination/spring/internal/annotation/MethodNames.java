package io.coordination.spring.internal.annotation;

import java.lang.reflect.Method;
import java.util.stream.Collectors;
import org.springframework.util.ClassUtils;

/** Builds human-readable method names. */
public final class MethodNames {

    private MethodNames() {}

    /** Returns the default name of a lock or operation: the simple class name and the method name, joined by a dot. */
    public static String defaultName(Method method) {
        return ClassUtils.getUserClass(method.getDeclaringClass()).getSimpleName() + "." + method.getName();
    }

    public static String describe(Method method) {
        return describe(method, method.getDeclaringClass());
    }

    public static String describe(Method method, Class<?> targetClass) {
        Class<?> displayedClass = ProxyMethod.isGeneratedImplementation(targetClass)
                ? method.getDeclaringClass()
                : ClassUtils.getUserClass(targetClass);
        return Signatures.parameterTypes(method).stream()
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", displayedClass.getName() + "." + method.getName() + "(", ")"));
    }
}
