package io.coordination.cache.internal;

import io.coordination.runtime.Outage;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Removes entries from caches. A removal that fails is repeated in the background, once a second. Thread-safe. */
final class Removals {

    static final Predicate<CacheRegion> SHARED = CacheRegion::isShared;
    static final Predicate<CacheRegion> LOCAL = SHARED.negate();
    static final Predicate<CacheRegion> ALL = region -> true;

    private static final Duration DELAY = Duration.ofSeconds(1);

    private static final class Batch {
        final CacheChanges changes = new CacheChanges();
        CompletableFuture<?> ready = CompletableFuture.completedFuture(true);
    }

    private final Outage outage = new Outage("An eviction", "cache", SanitizingLogger.named("io.coordination.cache"));
    private final Consumer<CacheChanges> announcer;
    private final TimeSource time;
    private final SerialTask task;

    /** The batch in progress, which accepts no more evictions, so that they cannot delay it. Set by the task. */
    private volatile @Nullable Batch current;

    /** Guarded by this object. */
    private Batch next = new Batch();

    /** @param announcer tells the other instances about evictions that have been repeated */
    Removals(Consumer<CacheChanges> announcer, TimeSource time, Scheduler scheduler, Executor workers) {
        this.announcer = announcer;
        this.time = time;
        this.task = new SerialTask("Repeating cache evictions", this::run, workers, time, scheduler);
    }

    /** Removes the evicted entries from the matching regions. Returns false if it has to repeat that. */
    boolean removeOrRetry(CacheChanges changes, Predicate<CacheRegion> filter) {
        boolean isRemoved = remove(changes, filter);
        if (!isRemoved) {
            repeat(changes);
        }
        return isRemoved;
    }

    private boolean remove(CacheChanges changes, Predicate<CacheRegion> filter) {
        boolean isRemoved = true;
        for (CacheRegion region : changes.clears.keySet()) {
            isRemoved &= !filter.test(region) || attempt(region::clear);
        }
        for (Map.Entry<CacheRegion, Set<CacheSlot>> slots : changes.evictions.entrySet()) {
            isRemoved &=
                    !filter.test(slots.getKey()) || attempt(() -> slots.getKey().remove(slots.getValue()));
        }
        return isRemoved;
    }

    boolean attempt(Runnable removal) {
        try {
            removal.run();
            return true;
        } catch (RuntimeException failure) {
            outage.onFailure(failure, time.nanos());
            return false;
        }
    }

    void repeat(CacheChanges changes) {
        repeatAfter(changes, CompletableFuture.completedFuture(true));
    }

    /** Repeats the evictions among the changes when the future has completed. */
    void repeatAfter(CacheChanges changes, CompletableFuture<?> ready) {
        synchronized (this) {
            next.changes.addEvictions(changes);
            next.ready = ready.isDone() ? next.ready : CompletableFuture.allOf(next.ready, ready);
        }
        if (current == null) {
            task.request();
        }
    }

    boolean isIdle() {
        synchronized (this) {
            return current == null && next.changes.isEmpty();
        }
    }

    /** Whether evictions wait for their future. */
    boolean isWaiting() {
        Batch batch = current;
        return batch != null && !batch.ready.isDone();
    }

    private void run() {
        for (Batch batch = takeBatch(); batch != null; batch = takeBatch()) {
            if (!batch.ready.isDone()) {
                var unused = batch.ready.thenRun(task::request);
                return;
            }
            if (!remove(batch.changes, ALL)) {
                // A cache that keeps failing must not hold up the others
                synchronized (this) {
                    batch.changes.addEvictions(next.changes);
                    batch.ready = next.ready;
                    next = new Batch();
                }
                task.requestAfter(DELAY);
                return;
            }
            outage.onSuccess();
            announcer.accept(batch.changes);
            current = null;
        }
    }

    private @Nullable Batch takeBatch() {
        synchronized (this) {
            if (current == null && !next.changes.isEmpty()) {
                current = next;
                next = new Batch();
            }
            return current;
        }
    }
}
