package io.coordination.election;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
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
final class WantedLease {

    private final Stepper stepper;

    /** Accessed only in effects, which run sequentially. */
    private @Nullable CompletableFuture<Lease> request;

    private boolean isOver;

    WantedLease(Stepper stepper) {
        this.stepper = stepper;
    }

    /** @param onLost called if the lease is refused or lost */
    void take(
            DistributedLockManager locks,
            Resource resource,
            LockOptions options,
            ObjLongConsumer<Lease> taken,
            LongConsumer lost) {
        stepper.afterwards(() -> {
            request = locks.acquireAsync(resource, options);
            Object unused = request.whenComplete((lease, refused) -> unlessOver(now -> {
                if (lease == null) {
                    lost.accept(now);
                } else {
                    stepper.afterwards(() -> lease.onLost(loss -> unlessOver(lost)));
                    taken.accept(lease, now);
                }
            }));
        });
    }

    private void unlessOver(LongConsumer step) {
        stepper.act(now -> {
            if (!isOver) {
                step.accept(now);
            }
        });
    }

    /** Releases the lease, or cancels the pending request. */
    void giveUp() {
        isOver = true;
        stepper.afterwards(() -> {
            if (request != null && !request.cancel(false)) {
                Object unused = request.thenAccept(Lease::close);
            }
        });
    }
}
