package io.coordination.sample.hold;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Holds the lock of a seat while other callers wait for it. It uses the asynchronous API of the lock manager, so no
 * thread blocks.
 */
@Component
class HoldDemo {

    private static final Resource DEMO_LOCK = Resource.named("hold-demo");
    private static final int WAITERS = 3;
    private static final Duration WAITER_HOLD_TIME = Duration.ofSeconds(1);

    private final DistributedLockManager locks;
    private volatile CompletableFuture<@Nullable Void> holdFinished = CompletableFuture.completedFuture(null);

    HoldDemo(DistributedLockManager locks) {
        this.locks = locks;
    }

    /** Completes when the lock is held. Fails if another demo is already running. */
    CompletableFuture<Hold> hold(long seatId, Duration duration) {
        var seat = Resource.of("seat", Long.toString(seatId));
        var options = locks.optionsFor(seat).withWaitAtMost(duration.plusSeconds(10));
        var noWait = locks.optionsFor(DEMO_LOCK).withWaitAtMost(Duration.ZERO);
        var held = new CompletableFuture<Hold>();
        locks.callAsync(
                        DEMO_LOCK,
                        noWait,
                        demoLease -> locks.callAsync(seat, options, lease -> {
                            addWaiters(seat, options);
                            holdFinished = delay(duration);
                            held.complete(new Hold(seatId, lease.token().toString(), duration, WAITERS));
                            return holdFinished;
                        }))
                .exceptionally(failure -> {
                    held.completeExceptionally(failure);
                    return null;
                });
        return held;
    }

    /** Releases the lock early, because the shutdown waits for held leases. */
    @EventListener(ContextClosedEvent.class)
    void releaseOnShutdown() {
        holdFinished.complete(null);
    }

    private void addWaiters(Resource seat, LockOptions options) {
        for (int i = 0; i < WAITERS; i++) {
            // A waiter that times out just leaves the queue, so its failure is ignored
            locks.callAsync(seat, options, lease -> delay(WAITER_HOLD_TIME)).exceptionally(ignored -> null);
        }
    }

    private static CompletableFuture<@Nullable Void> delay(Duration duration) {
        return new CompletableFuture<@Nullable Void>()
                .completeOnTimeout(null, duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
