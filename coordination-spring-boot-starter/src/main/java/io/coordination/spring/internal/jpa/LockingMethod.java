package io.coordination.spring.internal.jpa;

import io.coordination.lock.Lease;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.SpringProxy;
import org.springframework.util.ClassUtils;

/**
 * The application method that acquires a lock.
 *
 * @param isProxied whether the lock is acquired by an annotation on the method rather than by its code
 */
record LockingMethod(String name, boolean isProxied) {

    private static final StackWalker STACK_WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final List<String> LIBRARY_PREFIXES = List.of(
            "java.",
            "jdk.internal.",
            "org.springframework.",
            "org.hibernate.",
            "net.javacrumbs.shedlock.",
            "io.micrometer.");

    static LockingMethod current() {
        return STACK_WALKER.walk(LockingMethod::findNearest);
    }

    private static LockingMethod findNearest(Stream<StackFrame> stack) {
        // Application frames between an advice and its proxy belong to other advice
        boolean isInAdvice = false;
        for (Iterator<StackFrame> frames = stack.iterator(); frames.hasNext(); ) {
            StackFrame frame = frames.next();
            Class<?> type = frame.getDeclaringClass();
            isInAdvice |= ProxyMethodInvocation.class.isAssignableFrom(type);
            if (isInAdvice ? SpringProxy.class.isAssignableFrom(type) : isApplicationClass(type)) {
                String method = frame.getMethodName();
                return new LockingMethod(resolveDeclaringType(type, method).getName() + "." + method, isInAdvice);
            }
        }
        return new LockingMethod("A task", false);
    }

    private static boolean isApplicationClass(Class<?> type) {
        String name = type.getName();
        if (name.startsWith("io.coordination.")) {
            return type.getProtectionDomain() != Lease.class.getProtectionDomain()
                    && type.getProtectionDomain() != LockingMethod.class.getProtectionDomain();
        }
        return name.startsWith("org.springframework.samples.")
                || LIBRARY_PREFIXES.stream().noneMatch(name::startsWith);
    }

    private static Class<?> resolveDeclaringType(Class<?> type, String method) {
        if (!Proxy.isProxyClass(type)) {
            return ClassUtils.getUserClass(type);
        }
        return Arrays.stream(type.getInterfaces())
                .filter(candidate -> ClassUtils.hasAtLeastOneMethodWithName(candidate, method))
                .findFirst()
                .orElse(type);
    }
}
