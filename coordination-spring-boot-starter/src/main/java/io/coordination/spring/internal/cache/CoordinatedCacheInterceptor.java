package io.coordination.spring.internal.cache;

import io.coordination.spring.internal.cache.CacheManagerAdvice.Manager;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;

/**
 * Replaces Spring's interceptor, to give each call its own view of a cache. The cache alone cannot tell a load from a
 * {@code @CachePut}, nor when the load began.
 */
@SuppressWarnings("serial")
final class CoordinatedCacheInterceptor extends CacheInterceptor {

    private enum Kind {
        /** Only has {@code @Cacheable}, and returns its result. */
        READ,
        CHANGE_OR_FUTURE,
        PUBLISHER
    }

    private record CachedMethod(Class<?> targetClass, Kind kind) {}

    private final CoordinatedCaches caches;
    private final List<Manager> managers;
    private final Map<Method, CachedMethod> methods = new ConcurrentHashMap<>();

    /** Passes a call from {@link #execute} to {@link #getCaches}. */
    private final ThreadLocal<@Nullable CachedCall> resolving = new ThreadLocal<>();

    CoordinatedCacheInterceptor(CacheInterceptor original, CoordinatedCaches caches, List<Manager> managers) {
        this.managers = managers;
        this.caches = caches;
        configure(original::getErrorHandler, original::getKeyGenerator, original::getCacheResolver, null);
        setCacheOperationSource(original.getCacheOperationSource());
    }

    @Override
    protected @Nullable Object execute(
            CacheOperationInvoker invoker, Object target, Method method, @Nullable Object[] args) {

        CachedMethod known = methods.get(method);
        if (known == null || known.targetClass != target.getClass()) {
            known = new CachedMethod(target.getClass(), kindOf(method, target));
            methods.putIfAbsent(method, known);
        }

        return known.kind == Kind.READ
                ? super.execute(invoker, target, method, args)
                : executeAsCall(known.kind, invoker, target, method, args);
    }

    private Kind kindOf(Method method, Object target) {
        Class<?> targetClass = AopProxyUtils.ultimateTargetClass(target);
        Collection<CacheOperation> operations = Objects.requireNonNullElse(
                Objects.requireNonNull(getCacheOperationSource()).getCacheOperations(method, targetClass), List.of());
        if (caches.publishers != null && CachedPublishers.supports(method)) {
            return Kind.PUBLISHER;
        }
        boolean onlyReads = operations.stream().allMatch(CacheableOperation.class::isInstance);
        return onlyReads && !CompletionStage.class.isAssignableFrom(method.getReturnType())
                ? Kind.READ
                : Kind.CHANGE_OR_FUTURE;
    }

    private @Nullable Object executeAsCall(
            Kind kind, CacheOperationInvoker invoker, Object target, Method method, @Nullable Object[] args) {
        CachedCall call = new CachedCall(caches.updates, caches.transactions);
        CacheOperationInvoker body = () -> {
            resolving.remove();
            return call.invoke(invoker::invoke);
        };
        Supplier<@Nullable Object> invocation = () -> {
            CachedCall outer = resolving.get();
            resolving.set(call);
            try {
                return super.execute(body, target, method, args);
            } finally {
                resolving.set(outer);
            }
        };
        return kind == Kind.PUBLISHER
                ? Objects.requireNonNull(caches.publishers).run(call, method, invocation)
                : call.run(invocation);
    }

    @Override
    protected Collection<? extends Cache> getCaches(
            CacheOperationInvocationContext<CacheOperation> context, CacheResolver resolver) {
        Cache only = findWithoutProxy(context.getOperation().getCacheNames(), resolver);
        if (only != null) {
            return List.of(viewOf(only, context.getOperation()));
        }
        Collection<? extends Cache> resolved = super.getCaches(context, resolver);
        List<Cache> views = new ArrayList<>(resolved.size());
        for (Cache cache : resolved) {
            views.add(viewOf(cache, context.getOperation()));
        }
        return views;
    }

    /** The proxy of a manager costs as much as all checks of a hit. */
    private @Nullable Cache findWithoutProxy(Set<String> names, CacheResolver resolver) {
        if (names.size() == 1 && resolver.getClass() == SimpleCacheResolver.class) {
            for (Manager manager : managers) {
                if (manager.proxy() == ((SimpleCacheResolver) resolver).getCacheManager()) {
                    return manager.advice().decorate(names.iterator().next());
                }
            }
        }
        return null;
    }

    private Cache viewOf(Cache cache, CacheOperation operation) {
        // A resolver may return caches of a manager that is no bean
        Cache decorated = caches.decorate(cache.getName(), cache);
        if (!(decorated instanceof CoordinatedCache coordinated)) {
            return decorated;
        }
        CachedCall call = resolving.get();
        return call == null ? new CacheableView(coordinated.parts) : call.decorate(coordinated.parts, operation);
    }
}
