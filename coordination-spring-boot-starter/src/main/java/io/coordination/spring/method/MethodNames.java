package io.coordination.spring.method;

import java.lang.reflect.Method;
import java.util.stream.Collectors;
import org.springframework.util.ClassUtils;

/** Builds human-readable method names. */
final class MethodNames {

    private MethodNames() {}

    /** Returns the default name of a lock or operation: the simple class name and the method name, joined by a dot. */
    static String defaultName(Method method) {
        return ClassUtils.getUserClass(method.getDeclaringClass()).getSimpleName() + "." + method.getName();
    }

    static String describe(Method method) {
        return describe(method, method.getDeclaringClass());
    }

    static String describe(Method method, Class<?> targetClass) {
        Class<?> displayedClass = ProxyMethod.isGeneratedImplementation(targetClass)
                ? method.getDeclaringClass()
                : ClassUtils.getUserClass(targetClass);
        return Signatures.parameterTypes(method).stream()
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", displayedClass.getName() + "." + method.getName() + "(", ")"));
    }
}
