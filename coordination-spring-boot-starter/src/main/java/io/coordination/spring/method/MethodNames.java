package io.coordination.spring.method;

import java.lang.reflect.Method;
import java.util.stream.Collectors;
import org.springframework.util.ClassUtils;

/** Names methods, for people. */
final class MethodNames {

    private MethodNames() {}

    /** The default name of a lock or operation: simple name of the class, a dot, name of the method. */
    static String name(Method method) {
        return ClassUtils.getUserClass(method.getDeclaringClass()).getSimpleName() + "." + method.getName();
    }

    static String inWords(Method method) {
        return inWords(method, method.getDeclaringClass());
    }

    static String inWords(Method method, Class<?> targetClass) {
        Class<?> named = ProxyMethod.isForInterfaces(targetClass)
                ? method.getDeclaringClass()
                : ClassUtils.getUserClass(targetClass);
        return Signatures.parameterTypes(method).stream()
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", named.getName() + "." + method.getName() + "(", ")"));
    }
}
