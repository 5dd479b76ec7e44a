package io.coordination.lock;

import io.coordination.time.Moment;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An action requested by a step of a {@link ResourceLock}. The actions for one resource are executed in the order of
 * the steps.
 */
sealed interface Effect {

    /** Returns the waiter that this effect concerns, or null for a store call. */
    default @Nullable Waiter waiter() {
        return null;
    }

    /** An effect that concerns the waiter of a grant. */
    sealed interface GrantEffect extends Effect {

        Grant grant();

        @Override
        default Waiter waiter() {
            return grant().waiter;
        }
    }

    record Acquire(LeaseRequest request) implements Effect {}

    record Renew(LeaseRequest request) implements Effect {}

    /** Notify the store that the {@link Ticket} is no longer needed. */
    record Release(Resource resource, Ticket ticket) implements Effect {}

    /** Notify the callers that are waiting for a release or a minimum hold whether the store has confirmed it. */
    record Confirm(CompletableFuture<Boolean> confirmation, boolean isConfirmed) implements Effect {}

    record DeliverGrant(Grant grant) implements GrantEffect {}

    record Refuse(Waiter waiter, Refusal refusal, Moment at) implements Effect {}

    /** Report that the first attempt did not obtain the lock, so the caller has to wait. */
    record Waiting(Waiter waiter) implements Effect {}

    /** Report that the caller has stopped waiting. */
    record WaitAbandoned(Waiter waiter, Moment at) implements Effect {}

    /**
     * Report that a lease is at risk because a renewal has failed or got no response. The cause is null if there was no
     * response.
     */
    record AtRisk(Grant grant, @Nullable Throwable cause) implements GrantEffect {}

    record LongHoldWarning(Grant grant) implements GrantEffect {}

    /** Report that the lease has expired before the store confirmed the minimum hold. */
    record HoldUnconfirmed(Grant grant) implements GrantEffect {}

    /** Report that a grant has ended. The grant's state shows whether it was released or lost. */
    record Ended(Grant grant) implements GrantEffect {}
}
