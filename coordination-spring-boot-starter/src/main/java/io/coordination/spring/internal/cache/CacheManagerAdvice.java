package io.coordination.spring.internal.cache;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/** The advice of the proxy that replaces a manager's bean. It decorates the selected caches. */
final class CacheManagerAdvice implements MethodInterceptor {

    private static final int MAX_REMEMBERED = 1_000;

    /** @param exposed what the application gets from the proxy */
    private record Decoration(Cache original, Cache exposed) {}

    /** A manager that is a singleton bean. */
    record Manager(CacheManager proxy, CacheManagerAdvice advice) {}

    private final CacheManager target;
    private final CoordinatedCaches caches;
    private final Map<String, Decoration> recent = new ConcurrentHashMap<>();

    CacheManagerAdvice(CacheManager target, CoordinatedCaches caches) {
        this.target = target;
        this.caches = caches;
    }

    /** Asks the manager each time, because it may replace a cache, or choose one by the caller's tenant. */
    @Nullable
    Cache decorate(String name) {
        Cache original = target.getCache(name);
        if (original == null) {
            return null;
        }
        Decoration known = recent.get(name);
        if (known == null || known.original != original) {
            if (recent.size() >= MAX_REMEMBERED) {
                recent.clear();
            }
            known = new Decoration(original, caches.expose(name, original));
            recent.put(name, known);
        }
        return known.exposed;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        String method = invocation.getMethod().getName();
        @Nullable Object[] arguments = invocation.getArguments();
        if (method.equals("getCache") && arguments.length == 1 && arguments[0] instanceof String name) {
            return decorate(name);
        } else if (method.equals("removeCache") && arguments.length == 1 && arguments[0] instanceof String name) {
            clearEverywhere(name);
        } else if (method.equals("resetCaches")) {
            List.copyOf(target.getCacheNames()).forEach(this::clearEverywhere);
        }
        return invocation.proceed();
    }

    private void clearEverywhere(String name) {
        Cache cache = decorate(name);
        if (cache != null && caches.decorate(name, cache) instanceof CoordinatedCache coordinated) {
            coordinated.clear();
        }
        recent.remove(name);
    }
}
