package io.coordination.spring.internal.annotation;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;

/** Invokes bean methods through their proxies. */
public final class ProxyMethod {

    private ProxyMethod() {}

    /**
     * Whether a class was generated at runtime to implement interfaces, such as a client proxy or a lambda. Only its
     * interfaces have annotations and names that are the same on all instances.
     */
    public static boolean isGeneratedImplementation(Class<?> type) {
        return Proxy.isProxyClass(type) || ClassUtils.isLambdaClass(type);
    }

    /**
     * Returns the method to use for invoking {@code method} through a proxy, or null if the proxy does not delegate it.
     * A method that a generated subclass does not override would run on the proxy itself, which has no state.
     */
    public static @Nullable Method of(Object proxy, Method method) {
        if (!Proxy.isProxyClass(proxy.getClass())) {
            return isOverriddenBy(proxy.getClass(), method) ? method : null;
        }
        Class<?> target = AopUtils.getTargetClass(proxy);
        return findInInterfaces(
                List.of(proxy.getClass().getInterfaces()),
                method,
                isGeneratedImplementation(target) ? method.getDeclaringClass() : target);
    }

    /**
     * Returns the interface method that the given method implements, even if only the interface is generic, or null if
     * there is none.
     *
     * @param target the class that declares or inherits the method
     */
    public static @Nullable Method findInInterfaces(Collection<Class<?>> interfaces, Method method, Class<?> target) {
        return interfaces.stream()
                .flatMap(type -> Arrays.stream(type.getMethods()))
                .filter(declared -> declared.getName().equals(method.getName()))
                .filter(declared ->
                        AopUtils.getMostSpecificMethod(declared, target).equals(method))
                .findFirst()
                .orElse(null);
    }

    /** Returns the object behind all proxies. */
    public static @Nullable Object getUltimateTarget(@Nullable Object target) {
        Object inner = target == null ? null : AopProxyUtils.getSingletonTarget(target);
        return inner == null ? target : getUltimateTarget(inner);
    }

    public static @Nullable Object call(@Nullable Object target, Method method, @Nullable Object[] arguments)
            throws Exception {
        try {
            return AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
        } catch (Exception | Error failure) {
            throw failure;
        } catch (Throwable other) {
            throw new UndeclaredThrowableException(other);
        }
    }

    private static boolean isOverriddenBy(Class<?> proxyClass, Method method) {
        return Arrays.stream(proxyClass.getDeclaredMethods())
                .anyMatch(declared -> declared.getName().equals(method.getName())
                        && Arrays.equals(declared.getParameterTypes(), method.getParameterTypes()));
    }
}
