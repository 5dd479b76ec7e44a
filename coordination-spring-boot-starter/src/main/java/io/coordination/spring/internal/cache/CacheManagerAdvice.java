package io.coordination.spring.internal.cache;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/** The advice of the proxy that replaces a manager's bean. It decorates the selected caches. */
final class CacheManagerAdvice implements MethodInterceptor {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.cache");
    private static final int MAX_REMEMBERED = 1_000;

    /** @param exposed what the application gets from the proxy */
    private record Decoration(Cache original, @Nullable CoordinatedCache decorated, Cache exposed) {}

    private final CacheManager target;
    private final CoordinatedCaches caches;
    private final Map<String, Decoration> recent = new ConcurrentHashMap<>();

    CacheManagerAdvice(CacheManager target, CoordinatedCaches caches) {
        this.target = target;
        this.caches = caches;
    }

    /** Returns the names of the caches that exist now, and reports those that cannot be coordinated. */
    Collection<String> checkCaches(Consumer<String> problems) {
        List<String> names = new ArrayList<>();
        check(() -> names.addAll(target.getCacheNames()), problems);
        names.forEach(name -> check(() -> resolveRegion(name), problems));
        return names;
    }

    private void resolveRegion(String name) {
        Decoration decoration = decorate(name);
        if (decoration != null && decoration.decorated != null) {
            decoration.decorated.region();
        }
    }

    private void check(Runnable step, Consumer<String> problems) {
        try {
            step.run();
        } catch (UnsupportedCacheException unsupported) {
            problems.accept(String.valueOf(unsupported.getMessage()));
        } catch (RuntimeException failure) {
            log.debug(
                    "A cache of {} is checked at its first use, because it may need a tenant or a request",
                    target,
                    failure);
        }
    }

    /** Asks the manager each time, because it may replace a cache, or choose one by the caller's tenant. */
    private @Nullable Decoration decorate(String name) {
        Cache original = target.getCache(name);
        if (original == null) {
            return null;
        }
        Decoration known = recent.get(name);
        return known != null && known.original == original ? known : remember(name, original);
    }

    private Decoration remember(String name, Cache original) {
        CoordinatedCache decorated = caches.decorate(name, original);
        Decoration decoration = decorated == null
                ? new Decoration(original, null, original)
                : new Decoration(
                        original,
                        decorated,
                        CoordinatedCaches.HAS_CONTEXT_SUPPORT ? TransactionAwareCache.wrap(decorated) : decorated);
        if (recent.size() >= MAX_REMEMBERED) {
            recent.clear();
        }
        recent.put(name, decoration);
        return decoration;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        String method = invocation.getMethod().getName();
        @Nullable Object[] arguments = invocation.getArguments();
        if (method.equals("getCache") && arguments.length == 1 && arguments[0] instanceof String name) {
            Decoration decoration = decorate(name);
            return decoration == null ? null : decoration.exposed;
        } else if (method.equals("removeCache") && arguments.length == 1 && arguments[0] instanceof String name) {
            clearEverywhere(name);
        } else if (method.equals("resetCaches")) {
            List.copyOf(target.getCacheNames()).forEach(this::clearEverywhere);
        }
        return invocation.proceed();
    }

    private void clearEverywhere(String name) {
        Decoration decoration = decorate(name);
        if (decoration != null && decoration.decorated != null) {
            decoration.decorated.clear();
        }
        recent.remove(name);
    }
}
