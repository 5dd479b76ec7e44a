package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A store's response to an acquisition attempt. */
public sealed interface AcquireAnswer {

    /**
     * The lease was granted.
     *
     * @param tokenBase the fencing token base, which is higher than all earlier ones of the resource; a retry of the
     *     same acquisition gets the same value
     * @param countsFrom the start of the lease on the sender's clocks: the time at which the attempt was sent, or
     *     earlier
     * @param othersMayWait true if another process is waiting, or if the store cannot determine whether one is
     */
    record Granted(long tokenBase, Moment countsFrom, boolean othersMayWait) implements AcquireAnswer {}

    /**
     * Another process holds the lease, or is ahead in the queue.
     *
     * @param remaining the time after which a retry is worthwhile, unless a wake-up arrives first
     * @param holder a human-readable description of the holder; {@code null} if the store does not report it
     * @param elsewhere the holder in structured form; {@code null} if the store does not report it
     */
    record Busy(Duration remaining, @Nullable String holder, LockStatus.@Nullable Elsewhere elsewhere)
            implements AcquireAnswer {

        public Busy(Duration remaining, @Nullable String holder) {
            this(remaining, holder, null);
        }
    }

    /**
     * The response to a {@linkplain LeaseRequest#permit() permit search}: the request's {@link Ticket} holds the lease
     * on this permit.
     */
    record PermitGranted(Permit permit, Granted lease) implements AcquireAnswer {}

    /**
     * The response to a {@linkplain LeaseRequest#permit() permit search}: all permits are held or reserved for waiters.
     * Nothing was stored.
     */
    record NoFreePermit() implements AcquireAnswer {}

    /** The store did not respond. It may have granted the lease, or may do so later. */
    record Unknown(Throwable cause) implements AcquireAnswer {}

    /**
     * The lease was revoked. The store sends this response unsolicited, after {@link Granted}. With stores that cannot
     * send it, the next renewal detects the loss.
     */
    record TakenAway() implements AcquireAnswer {}
}
