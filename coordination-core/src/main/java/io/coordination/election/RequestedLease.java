package io.coordination.election;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.runtime.Stepper;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A lease requested by an election. Reports its acquisition or loss within a step of the state machine, and reports
 * nothing after {@link #abandon}.
 */
final class RequestedLease {

    private final Stepper stepper;
    private final DistributedLockManager locks;

    /** Accessed only in effects, which run sequentially. */
    private @Nullable CompletableFuture<Lease> request;

    private boolean isAbandoned;

    RequestedLease(Stepper stepper, DistributedLockManager locks) {
        this.stepper = stepper;
        this.locks = locks;
    }

    /**
     * Requests the lease asynchronously.
     *
     * @param onBusy called if the store has answered that another process holds the lease
     * @param onLost called if the lease cannot be acquired for another reason, or is lost
     */
    void acquire(
            Resource resource,
            LockOptions options,
            ObjLongConsumer<Lease> onAcquired,
            LongConsumer onBusy,
            LongConsumer onLost) {
        stepper.afterwards(() -> {
            request = locks.acquireAsync(resource, options);
            Object unused = request.whenComplete((lease, failure) -> runUnlessAbandoned(now -> {
                if (failure instanceof LockNotAcquiredException refusal
                        && refusal.reason() == LockNotAcquiredException.Reason.BUSY) {
                    onBusy.accept(now);
                } else if (lease == null) {
                    onLost.accept(now);
                } else {
                    stepper.afterwards(() -> lease.onLost(loss -> runUnlessAbandoned(onLost)));
                    onAcquired.accept(lease, now);
                }
            }));
        });
    }

    private void runUnlessAbandoned(LongConsumer step) {
        stepper.act(now -> {
            if (!isAbandoned) {
                step.accept(now);
            }
        });
    }

    /** Releases the lease, or cancels the pending request. */
    void abandon() {
        isAbandoned = true;
        stepper.afterwards(() -> {
            if (request != null && !request.cancel(false)) {
                Object unused = request.thenAccept(Lease::close);
            }
        });
    }
}
