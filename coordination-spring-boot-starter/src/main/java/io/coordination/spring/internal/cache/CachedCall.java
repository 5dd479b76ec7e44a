package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheChanges;
import io.coordination.cache.internal.CacheRegion;
import io.coordination.cache.internal.CacheValue;
import io.coordination.cache.internal.ClearReason;
import io.coordination.cache.internal.UnitOfWork;
import io.coordination.cache.internal.UnitOfWork.Outcome;
import io.coordination.spring.internal.cache.CacheStorage.Slot;
import io.coordination.spring.internal.cache.CacheTransactions.Failures;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvoker.ThrowableWrapper;
import org.springframework.cache.interceptor.CacheableOperation;

/**
 * A call of a method that changes a cache or completes asynchronously. Its changes take effect together when it ends,
 * or with the transaction in which it began. So the order of the advice for caches and transactions does not matter.
 */
final class CachedCall {

    private final CacheUpdates updates;
    private final CacheTransactions transactions;
    private final @Nullable UnitOfWork callersTransaction;
    private final long beganAt;
    private final List<CacheRegion> changedRegions = new CopyOnWriteArrayList<>();

    /** Completes when the call's transaction is known. A publisher learns it from its subscriber. */
    private final CompletableFuture<Boolean> subscribed = new CompletableFuture<>();

    private volatile UnitOfWork unit;
    private volatile @Nullable UnitOfWork subscribersTransaction;
    private volatile boolean isCoordinated;

    CachedCall(CacheUpdates updates, CacheTransactions transactions) {
        this.updates = updates;
        this.transactions = transactions;
        this.callersTransaction = transactions.current();
        this.beganAt = transactions.readTime();
        this.unit = new UnitOfWork(callersTransaction, beganAt, false);
    }

    /** Runs a method that returns its result, or a {@code CompletableFuture}. */
    @Nullable
    Object run(Supplier<@Nullable Object> method) {
        subscribed.complete(true);
        Failures before = transactions.failures();
        updates.openWork.incrementAndGet();
        Object result = null;
        try {
            result = method.get();
        } finally {
            onFailures(unit, before, transactions.failures());
            if (!(result instanceof CompletableFuture)) {
                CacheChanges changes = unit.end(Outcome.COMMITTED);
                if (callersTransaction == null) {
                    transactions.onChangeWithoutTransaction(changes);
                }
                updates.applyAndLogFailure(changes);
                updates.openWork.decrementAndGet();
            }
        }
        return result instanceof CompletableFuture<?> future ? endAfter(future) : result;
    }

    /** Runs the body of the method. */
    @Nullable
    Object invoke(Supplier<@Nullable Object> body) {
        if (!isCoordinated) {
            return body.get();
        }
        transactions.join();
        Runnable restore = transactions.joinNewTransactions();
        try {
            return body.get();
        } finally {
            restore.run();
        }
    }

    private CompletableFuture<?> endAfter(CompletableFuture<?> future) {
        // Even a completed future may have done its work on another thread
        unit.markIndependent();
        return future.handle((value, failure) -> unit)
                .thenCompose(this::endAsync)
                .thenCompose(ended -> future)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure.getCause() instanceof ThrowableWrapper wrapper ? wrapper.getOriginal() : failure));
    }

    /** Begins a subscription to the method's publisher, which must be {@linkplain #endAsync ended}. */
    UnitOfWork subscribe(UnitOfWork assembly, @Nullable UnitOfWork reactiveTransaction) {
        UnitOfWork threadTransaction = callersTransaction != null ? callersTransaction : transactions.current();
        UnitOfWork subscription =
                new UnitOfWork(reactiveTransaction != null ? reactiveTransaction : threadTransaction, beganAt, false);
        if (reactiveTransaction == null) {
            subscription.markIndependent();
        }
        subscription.add(assembly.evictions());
        unit = subscription;
        subscribersTransaction = reactiveTransaction;
        updates.openWork.incrementAndGet();
        subscribed.complete(true);
        return subscription;
    }

    UnitOfWork unit() {
        return unit;
    }

    CompletableFuture<?> endAsync(UnitOfWork ending) {
        CompletableFuture<?> applied = updates.applyAsync(ending.end(Outcome.COMMITTED));
        updates.openWork.decrementAndGet();
        return applied;
    }

    /** Accounts for the method's own transactions. After an exception, Spring does not tell which keys to evict. */
    void onFailures(UnitOfWork ending, Failures before, Failures after) {
        if (after.uncommitted() != before.uncommitted()) {
            ending.onPartialRollback();
        }
        if (after.unknown() != before.unknown()) {
            changedRegions.forEach(region -> ending.add(new CacheChanges().clear(region, ClearReason.UNKNOWN_COMMIT)));
        }
    }

    Cache decorate(CoordinatedCache.Parts parts, CacheOperation operation) {
        isCoordinated = true;
        CallCache cache = new CallCache(parts, operation);
        if (!(operation instanceof CacheableOperation)) {
            changedRegions.add(cache.region);
        }
        return cache;
    }

    private final class CallCache extends CoordinatedCache {

        private final CacheOperation operation;

        /** Keeps the caller's tenant on any thread. */
        private final CacheRegion region;

        CallCache(Parts parts, CacheOperation operation) {
            super(parts);
            this.operation = operation;
            this.region = parts.storage().region();
        }

        @Override
        CacheRegion region() {
            return region;
        }

        @Override
        UnitOfWork currentUnit() {
            return unit;
        }

        @Override
        @Nullable
        UnitOfWork joinTransaction() {
            return subscribersTransaction != null ? subscribersTransaction : super.joinTransaction();
        }

        @Override
        void onMiss(Object key) {}

        /** Spring reads when a publisher is assembled, which may be before earlier steps of its pipeline have run. */
        @Override
        public @Nullable CompletableFuture<?> retrieve(Object key) {
            long readAt = updates.coordinator.now();
            CompletableFuture<?> found = super.retrieve(key);
            if (found == null || subscribed.isDone()) {
                return found;
            }
            return subscribed.<@Nullable Object>thenCompose(known -> {
                boolean isOutdated =
                        readAt != updates.coordinator.now() && !updates.coordinator.isCurrent(slot(key), readAt);
                return isOutdated || isHidden(key, unit)
                        ? CompletableFuture.completedFuture(readPending(key, unit))
                        : found.thenApply(value -> value);
            });
        }

        @Override
        public void put(Object key, @Nullable Object value) {
            boolean isLoad = operation instanceof CacheableOperation;
            Slot slot = isLoad ? slot(key) : evictedSlot(key);
            CacheValue result =
                    unit.hasParent() ? updates.hold(slot, value, beganAt) : new CacheValue(slot, value, beganAt);
            submit(isLoad ? new CacheChanges().fill(result) : new CacheChanges().put(result));
        }

        @Override
        void submit(CacheChanges changes) {
            // Spring keeps collecting the elements of a Flux after its subscriber has cancelled
            var unused = updates.applyAsync(unit.add(changes));
        }
    }
}
