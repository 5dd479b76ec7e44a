package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheValue;
import io.coordination.cache.internal.UnitOfWork;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.runtime.internal.Delays;
import io.coordination.runtime.internal.Futures;
import io.coordination.spring.internal.cache.CacheStorage.Slot;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache.ValueWrapper;

/**
 * Implements {@code sync = true}: one caller of this instance loads a key, and for a shared cache it takes a lock. This
 * only saves work, so a caller that cannot get its turn loads anyway. Thread-safe.
 */
final class SynchronizedLoads {

    private static final String LOCK_NAME = "coordination-cache";
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    /** Such a waiter may have the row lock or the last connection that the load needs. */
    private static final Duration MAX_WAIT_WITH_CONNECTION = Duration.ofSeconds(5);

    /** How long waiters are held up by a loaded value whose transaction has not committed yet. */
    private static final Duration MAX_COMMIT_WAIT = Duration.ofSeconds(1);

    /** A waiter gives up after this many loads have cached nothing, or all waiters would load one after another. */
    private static final int MAX_AWAITED_LOADS = 2;

    /** The short wait is repeated while the lock is busy. It limits the delay by a store that does not answer. */
    private static final LockOptions OPTIONS =
            LockOptions.builtIn().withLease(Duration.ofSeconds(10)).withWaitAtMost(Duration.ofSeconds(2));

    private static final Duration STORE_RETRY_DELAY = Duration.ofSeconds(10);

    private record BlockingLoad(Thread thread, CompletableFuture<Boolean> ended) {}

    private record AsyncLoad(long readAt, CompletableFuture<@Nullable Object> result) {}

    private final Map<Slot, BlockingLoad> blockingLoads = new ConcurrentHashMap<>();
    private final Map<Slot, AsyncLoad> asyncLoads = new ConcurrentHashMap<>();
    private final CacheUpdates updates;
    private final CacheTransactions transactions;
    private final TimeSource time;
    private volatile @Nullable DistributedLockManager locks;
    private volatile long storeRetryAt;

    SynchronizedLoads(CacheUpdates updates, CacheTransactions transactions, TimeSource time) {
        this.transactions = transactions;
        this.updates = updates;
        this.time = time;
    }

    void useLocks(DistributedLockManager value) {
        locks = value;
    }

    /** @param loader loads the value, and hands it to the cache */
    @Nullable
    Object load(Slot slot, @Nullable UnitOfWork transaction, Supplier<CacheValue> loader) {
        if (transaction != null && transaction.evicts(slot)) {
            return loader.get().value();
        }
        long deadline =
                time.nanos() + (transactions.mayHoldConnection() ? MAX_WAIT_WITH_CONNECTION : MAX_WAIT).toNanos();
        BlockingLoad own = new BlockingLoad(Thread.currentThread(), new CompletableFuture<>());
        for (int awaited = 0; awaited < MAX_AWAITED_LOADS; awaited++) {
            BlockingLoad running = blockingLoads.putIfAbsent(slot, own);
            if (running == null) {
                return loadFirst(slot, own, deadline, loader);
            }
            if (running.thread.equals(own.thread) || !await(running.ended, deadline)) {
                break;
            }
            ValueWrapper loaded = readAgain(slot);
            if (loaded != null) {
                return loaded.get();
            }
        }
        slot.region().counts().unlockedLoads.increment();
        return loader.get().value();
    }

    private @Nullable Object loadFirst(Slot slot, BlockingLoad own, long deadline, Supplier<CacheValue> loader) {
        CompletableFuture<Boolean> settled = CompletableFuture.completedFuture(true);
        try {
            await(lockUntil(own.ended, slot, deadline), deadline);
            ValueWrapper loaded = readAgain(slot);
            if (loaded != null) {
                return loaded.get();
            }
            CacheValue value = loader.get();
            settled = value.settled();
            return value.value();
        } finally {
            var unused = Delays.completeOnTimeout(settled.copy(), false, MAX_COMMIT_WAIT)
                    .thenRun(() -> {
                        blockingLoads.remove(slot, own);
                        own.ended.complete(true);
                    });
        }
    }

    /**
     * Unlike blocking callers, these share the result of a running load. A later load would not run on its caller's
     * thread.
     *
     * @param loader reads only committed data, and completes when it has handed the value to the cache
     */
    CompletableFuture<@Nullable Object> loadAsync(
            Slot slot, long readAt, Supplier<CompletableFuture<@Nullable Object>> loader) {
        AsyncLoad own = new AsyncLoad(readAt, new CompletableFuture<>());
        AsyncLoad chosen = asyncLoads.merge(
                slot, own, (running, added) -> updates.coordinator.isCurrent(slot, running.readAt) ? running : added);
        if (chosen.equals(own)) {
            Executor reader = slot.region().isShared() ? updates.workers : Runnable::run;
            var unused = lockUntil(own.result, slot, time.nanos() + MAX_WAIT.toNanos())
                    .thenComposeAsync(
                            locked -> {
                                ValueWrapper loaded = readAgain(slot);
                                return loaded != null ? CompletableFuture.completedFuture(loaded.get()) : loader.get();
                            },
                            reader)
                    .whenComplete((value, failure) -> {
                        asyncLoads.remove(slot, own);
                        if (failure == null) {
                            own.result.complete(value);
                        } else {
                            own.result.completeExceptionally(failure);
                        }
                    });
        }
        return chosen.result.copy();
    }

    private @Nullable ValueWrapper readAgain(Slot slot) {
        return updates.coordinator.isReadable(slot) ? slot.readAgain() : null;
    }

    /** Completes when the load may begin, with or without the lock. */
    private CompletableFuture<Boolean> lockUntil(CompletableFuture<?> end, Slot slot, long deadline) {
        DistributedLockManager manager = locks;
        if (!slot.region().isShared()) {
            return CompletableFuture.completedFuture(true);
        } else if (manager == null || end.isDone() || time.nanos() >= deadline || time.nanos() < storeRetryAt) {
            slot.region().counts().unlockedLoads.increment();
            return CompletableFuture.completedFuture(false);
        }
        return manager.acquireAsync(
                        Resource.of(LOCK_NAME, Long.toHexString(slot.region().id() + slot.keyHash())), OPTIONS)
                .thenApply(lease -> {
                    var unused = end.whenComplete((result, failure) -> lease.close());
                    return true;
                })
                .exceptionallyCompose(failure -> {
                    if (!(failure.getCause() instanceof LockNotAcquiredException refusal
                            && refusal.reason() == LockNotAcquiredException.Reason.BUSY)) {
                        storeRetryAt = time.nanos() + STORE_RETRY_DELAY.toNanos();
                    }
                    return lockUntil(end, slot, deadline);
                });
    }

    /** Returns false after the deadline or an interrupt. */
    private boolean await(CompletableFuture<?> future, long deadline) {
        return Futures.await(future, Duration.ofNanos(deadline - time.nanos()));
    }
}
