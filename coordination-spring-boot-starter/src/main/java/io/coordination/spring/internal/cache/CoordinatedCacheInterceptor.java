package io.coordination.spring.internal.cache;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;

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

    /** @param onlyRead null unless the method is a read with a single operation */
    private record CachedMethod(
            Class<?> targetClass, Kind kind, @Nullable CacheOperationMetadata onlyRead) {}

    private final CoordinatedCaches caches;
    private final Map<Method, CachedMethod> methods = new ConcurrentHashMap<>();

    /** Passes a call from {@link #execute} to {@link #getCaches}. */
    private final ThreadLocal<@Nullable CachedCall> resolving = new ThreadLocal<>();

    /** Passes a miss from {@link #read} to {@link #getOperationContext}. */
    private final ThreadLocal<@Nullable ReadContext> missed = new ThreadLocal<>();

    private volatile boolean isInitialized;

    CoordinatedCacheInterceptor(CacheInterceptor original, CoordinatedCaches caches) {
        this.caches = caches;
        configure(original::getErrorHandler, original::getKeyGenerator, original::getCacheResolver, null);
        setCacheOperationSource(original.getCacheOperationSource());
    }

    @Override
    public void afterSingletonsInstantiated() {
        super.afterSingletonsInstantiated();
        isInitialized = true;
    }

    @Override
    protected @Nullable Object execute(
            CacheOperationInvoker invoker, Object target, Method method, @Nullable Object[] args) {
        if (!isInitialized) {
            return invokeOperation(invoker);
        }
        CachedMethod known = methods.get(method);
        if (known == null || known.targetClass != target.getClass()) {
            known = inspect(method, target);
            methods.putIfAbsent(method, known);
        }
        if (known.onlyRead != null && !logger.isTraceEnabled()) {
            return read(new ReadContext(known.onlyRead, args, target), invoker, method, args);
        }
        return known.kind == Kind.READ
                ? super.execute(invoker, target, method, args)
                : executeAsCall(known.kind, invoker, target, method, args);
    }

    private CachedMethod inspect(Method method, Object target) {
        Class<?> targetClass = AopProxyUtils.ultimateTargetClass(target);
        Collection<CacheOperation> operations = Objects.requireNonNullElse(
                Objects.requireNonNull(getCacheOperationSource()).getCacheOperations(method, targetClass), List.of());
        if (caches.publishers != null && CachedPublishers.supports(method)) {
            return new CachedMethod(target.getClass(), Kind.PUBLISHER, null);
        } else if (CompletionStage.class.isAssignableFrom(method.getReturnType())
                || !operations.stream().allMatch(CacheableOperation.class::isInstance)) {
            return new CachedMethod(target.getClass(), Kind.CHANGE_OR_FUTURE, null);
        }
        return new CachedMethod(
                target.getClass(),
                Kind.READ,
                operations.size() == 1
                        ? getCacheOperationMetadata(operations.iterator().next(), method, targetClass)
                        : null);
    }

    /** Returns a hit before Spring prepares for several operations, which costs more than all checks of the hit. */
    private @Nullable Object read(
            ReadContext context, CacheOperationInvoker invoker, Method method, @Nullable Object[] args) {
        ValueWrapper hit = context.findHit();
        if (hit != null) {
            Object value = hit.get();
            return method.getReturnType() == Optional.class && !(value instanceof Optional)
                    ? Optional.ofNullable(value)
                    : value;
        }
        missed.set(context);
        try {
            return super.execute(invoker, context.getTarget(), method, args);
        } finally {
            missed.set(null);
        }
    }

    @Override
    protected CacheOperationContext getOperationContext(
            CacheOperation operation, Method method, @Nullable Object[] args, Object target, Class<?> targetClass) {
        ReadContext prepared = missed.get();
        missed.set(null);
        return prepared != null ? prepared : super.getOperationContext(operation, method, args, target, targetClass);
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
        Collection<? extends Cache> resolved = super.getCaches(context, resolver);
        List<Cache> views = new ArrayList<>(resolved.size());
        for (Cache cache : resolved) {
            views.add(viewOf(cache, context.getOperation()));
        }
        return views;
    }

    private Cache viewOf(Cache cache, CacheOperation operation) {
        // A resolver may return caches of a manager that is no bean
        CoordinatedCache coordinated = caches.decorate(cache.getName(), cache);
        if (coordinated == null) {
            return cache;
        }
        CachedCall call = resolving.get();
        return call == null ? new CacheableView(coordinated.parts) : call.decorate(coordinated.parts, operation);
    }

    /** Evaluates its key only once. */
    private final class ReadContext extends CacheOperationContext {

        ReadContext(CacheOperationMetadata metadata, @Nullable Object[] args, Object target) {
            super(metadata, args, target);
        }

        @Nullable
        ValueWrapper findHit() {
            if (getCaches().iterator().next() instanceof CacheableView first && isConditionPassing(null)) {
                Object key = generateKey(null);
                return key == null ? null : doGet(first, key);
            }
            return null;
        }

        @Override
        protected @Nullable Object generateKey(@Nullable Object result) {
            Object known = getGeneratedKey();
            return known != null ? known : super.generateKey(result);
        }
    }
}
