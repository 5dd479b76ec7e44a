package io.coordination.spring.internal.cache;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.cglib.proxy.Enhancer;
import org.springframework.cglib.proxy.InvocationHandler;
import org.springframework.core.InfrastructureProxy;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/** Replaces a {@link Cache} bean that may be injected by its class. */
record CacheBeanProxy(Cache bean, Cache decorated) implements InvocationHandler {

    /** Returns null if there can be no proxy. Spring's caches have final getters, so a constructor must fill their fields. */
    @Nullable
    Object create() {
        Object store = bean.getNativeCache();
        if (NativeDetector.inNativeImage()
                || !bean.getClass().getName().startsWith("org.springframework.cache.")
                || store.getClass().getName().contains("Async")) {
            return null;
        }
        List<Object> known = List.of(
                bean.getName(),
                store,
                !(bean instanceof AbstractValueAdaptingCache cache) || cache.isAllowNullValues());
        Enhancer subclass = new Enhancer();
        subclass.setSuperclass(bean.getClass());
        subclass.setInterfaces(new Class<?>[] {InfrastructureProxy.class});
        subclass.setCallback(this);
        for (Constructor<?> constructor : bean.getClass().getConstructors()) {
            Class<?>[] types = constructor.getParameterTypes();
            List<Object> arguments = Stream.of(types)
                    .flatMap(type -> known.stream()
                            .filter(value -> ClassUtils.isAssignableValue(type, value))
                            .limit(1))
                    .toList();
            if (arguments.size() == types.length && arguments.containsAll(known.subList(1, 3))) {
                return subclass.create(types, arguments.toArray());
            }
        }
        return null;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        Method ofCache = ClassUtils.getMethodIfAvailable(Cache.class, method.getName(), method.getParameterTypes());
        return method.getDeclaringClass() == InfrastructureProxy.class
                ? decorated
                : AopUtils.invokeJoinpointUsingReflection(
                        ofCache == null ? bean : decorated, ofCache == null ? method : ofCache, arguments);
    }
}
