package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One acquisition and the future of its outcome. The {@link Ticket} and {@code isReported} are owned by the
 * {@link ResourceLock} that created the waiter.
 */
class Waiter extends CompletableFuture<WaitOutcome> {

    final Resource resource;

    /** The lock that the caller requested. It differs from the resource if the caller was granted a permit. */
    final Resource requested;

    final LockOptions options;
    final Holder holder;
    final Moment startedAt;

    Ticket ticket;

    /** Whether observers have been notified that this waiter is waiting. */
    boolean isReported;

    /**
     * The thread blocked on this waiter, or null if there is none. Other threads read it only for display and may see a
     * stale value.
     */
    @Nullable
    Thread thread;

    /** Completes if the first attempt ends without a grant. */
    final CompletableFuture<Boolean> waiting = new CompletableFuture<>();

    Waiter(Resource resource, LockOptions options, Holder holder, Ticket ticket, Moment startedAt) {
        this(resource, resource, options, holder, ticket, startedAt);
    }

    /** Creates a waiter that represents the caller as the holder of one permit. */
    Waiter(Waiter caller, Resource permit) {
        this(permit, caller.resource, caller.options, caller.holder, caller.ticket, caller.startedAt);
        this.isReported = caller.isReported;
        this.thread = caller.thread;
    }

    private Waiter(
            Resource resource,
            Resource requested,
            LockOptions options,
            Holder holder,
            Ticket ticket,
            Moment startedAt) {
        this.resource = resource;
        this.requested = requested;
        this.options = options;
        this.holder = holder;
        this.ticket = ticket;
        this.startedAt = startedAt;
    }

    Duration waitedUntil(long nanos) {
        return Duration.ofNanos(Math.max(0, nanos - startedAt.nanos()));
    }

    /** Whether the wait time is zero, so that a single attempt decides the outcome. */
    boolean isSingleAttempt() {
        return options.waitNanos() == 0;
    }

    /**
     * Returns the time at which this waiter times out. A single-attempt waiter has no wait time, and times out if the
     * store does not respond within one lease duration.
     */
    long deadline() {
        return startedAt.nanos() + (isSingleAttempt() ? options.lease().toNanos() : options.waitNanos());
    }
}
