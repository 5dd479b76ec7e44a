package io.coordination.spring.internal.lock;

import io.coordination.lock.Acquisition;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockStatus;
import io.coordination.runtime.RunningBody;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.ShutdownAwaiter;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Lets the work under locks end before the application closes. */
public record LockRuntime(DistributedLockManager locks) implements FeatureRuntime {

    @Override
    public void register(Lifecycles lifecycles) {
        lifecycles.add("LockManager", Phases.LOCKS).onClose(() -> whenLocksReleased(lifecycles.shutdown));
    }

    /**
     * Returns a future that completes when the locks have been released. Does not wait for minimum hold times, which
     * the store enforces after the manager has closed. Must be called on the thread that closes the application.
     */
    private CompletableFuture<?> whenLocksReleased(ShutdownAwaiter shutdown) {
        // Outside a lock scope, the closing thread may have passed its leases to other threads
        Thread closingThread = locks.current().isPresent() ? Thread.currentThread() : null;
        Predicate<Thread> isStuck = thread -> thread.equals(closingThread) || RunningBody.isExiting(thread);
        CompletableFuture<?> released = locks.whenIdle();
        return shutdown.pollUntil(() -> locks.locks().stream().noneMatch(lock -> hasWork(lock, isStuck)))
                .thenCompose(ignored -> shutdown.withStoreTimeout(
                        locks.locks().isEmpty() ? released : CompletableFuture.completedFuture(true)));
    }

    private boolean hasWork(LockStatus lock, Predicate<Thread> isStuck) {
        LockStatus.Held held = lock.held();
        if (held == null || held.state() == LeaseState.RELEASED) {
            return lock.waiting() > 0;
        }
        return locks.acquisitions(lock.resource(), 1).stream()
                .map(Acquisition::thread)
                .filter(Objects::nonNull)
                .noneMatch(isStuck);
    }
}
