package io.coordination.cache.internal;

import io.coordination.runtime.SerialTask;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Applies evictions from shared caches for which no caller waits, one batch at a time. Thread-safe. */
final class BackgroundEvictions {

    private static final class Batch {
        final CacheChanges changes = new CacheChanges();
        CompletableFuture<?> ready = CompletableFuture.completedFuture(true);
    }

    private final Removals removals;
    private final SerialTask task;
    private final TimeSource time;
    private final Scheduler scheduler;

    /** The batch in progress, which accepts no more evictions, so that they cannot delay it. Set by the task. */
    private volatile @Nullable Batch current;

    /** Guarded by this object. */
    private Batch next = new Batch();

    BackgroundEvictions(Removals removals, TimeSource time, Scheduler scheduler, Executor workers) {
        this.removals = removals;
        this.time = time;
        this.scheduler = scheduler;
        this.task = new SerialTask("Repeating cache evictions", this::run, workers, time, scheduler);
    }

    void add(CacheChanges changes) {
        addAfter(changes, CompletableFuture.completedFuture(true));
    }

    void addAfter(CacheChanges changes, Duration delay) {
        CompletableFuture<Boolean> due = new CompletableFuture<>();
        scheduler.at(time.nanos() + delay.toNanos(), () -> due.complete(true));
        addAfter(changes, due);
    }

    /** Applies the evictions when the future has completed. One of them must concern a shared cache. */
    void addAfter(CacheChanges changes, CompletableFuture<?> ready) {
        synchronized (this) {
            next.changes.addEvictions(changes);
            next.ready = ready.isDone() ? next.ready : CompletableFuture.allOf(next.ready, ready);
        }
        if (current == null) {
            task.request();
        }
    }

    synchronized boolean isIdle() {
        return current == null && next.changes.isEmpty();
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
            removals.removeAndAnnounce(batch.changes, Removals.SHARED);
            current = null;
        }
    }

    private synchronized @Nullable Batch takeBatch() {
        if (current == null && !next.changes.isEmpty()) {
            current = next;
            next = new Batch();
        }
        return current;
    }
}
