package io.coordination.lock;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Counts the waiters and resources of a manager, and rejects acquisitions that exceed its limits. */
final class LockCounters {

    private final int maximumWaiting;
    private final int maximumResources;
    private final AtomicInteger waiterCount = new AtomicInteger();
    private final AtomicInteger resourceCount = new AtomicInteger();
    private final Queue<CompletableFuture<@Nullable Void>> idleFutures = new ConcurrentLinkedQueue<>();
    private volatile boolean shuttingDown;

    LockCounters(int maximumWaiting, int maximumResources) {
        this.maximumWaiting = maximumWaiting;
        this.maximumResources = maximumResources;
    }

    /**
     * Admits an acquisition. Returns the reason why it is rejected, or null if it is accepted. An accepted acquisition
     * is counted until its wait ends.
     *
     * @param waitersOfLock counts those that already wait for the same lock
     */
    @Nullable
    Refusal admit(IntSupplier waitersOfLock) {
        if (shuttingDown) {
            return Refusal.SHUT_DOWN;
        }
        if (!hasResourceCapacity()) {
            return Refusal.FULL;
        }
        int waiting = waiterCount.incrementAndGet();
        if (waiting > maximumWaiting && !isExempt(waitersOfLock.getAsInt(), waiting)) {
            waiterCount.decrementAndGet();
            return Refusal.FULL;
        }
        return null;
    }

    /** The queue of a hot lock must not shut out the callers of other locks. The limit of resources bounds the first waiters. */
    private boolean isExempt(int waitersOfLock, int waiting) {
        return waitersOfLock == 0 || waitersOfLock < maximumWaiting / 100 && waiting <= 2L * maximumWaiting;
    }

    boolean hasResourceCapacity() {
        return resourceCount.get() < maximumResources;
    }

    void onWaitEnded() {
        waiterCount.decrementAndGet();
    }

    void onResourceAdded() {
        resourceCount.incrementAndGet();
    }

    void onResourceRemoved() {
        if (resourceCount.decrementAndGet() == 0) {
            notifyIdle();
        }
    }

    private void notifyIdle() {
        for (CompletableFuture<?> next = idleFutures.poll(); next != null; next = idleFutures.poll()) {
            next.complete(null);
        }
    }

    boolean isShuttingDown() {
        return shuttingDown;
    }

    /** Returns a future that completes when no lock is held or awaited. */
    CompletableFuture<@Nullable Void> whenIdle() {
        CompletableFuture<@Nullable Void> idle = new CompletableFuture<>();
        idleFutures.add(idle);
        if (resourceCount.get() == 0) {
            notifyIdle();
        }
        return idle;
    }

    /** Rejects all later acquisitions. */
    void shutDown() {
        shuttingDown = true;
    }
}
