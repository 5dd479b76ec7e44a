package io.coordination.journal;

import io.coordination.time.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * This process's lease in the journal, measured by the local clock. A pure state machine. The lease only determines
 * when other instances examine an attempt; the verdict in the journal determines the attempt's outcome.
 */
final class OwnerLease {

    private final long length;

    /** When the last confirmed renewal was sent; null before the first renewal. */
    private @Nullable Moment lastRenewalSentAt;

    /** The time since which all renewals have been confirmed promptly; null after a failure. */
    private @Nullable Moment steadySince;

    private long period;

    OwnerLease(Duration length) {
        this.length = length.toNanos();
    }

    void renewed(Moment sentAt, Moment now) {
        if (!isHeld(now)) {
            period++;
        }
        if (steadySince == null || !wasRenewedWithin(length / 2, now)) {
            steadySince = now;
        }
        if (lastRenewalSentAt == null || sentAt.nanos() > lastRenewalSentAt.nanos()) {
            lastRenewalSentAt = sentAt;
        }
    }

    void failed() {
        steadySince = null;
    }

    /** Whether the lease is still valid, with a margin of one tenth of its duration for clock drift. */
    boolean isHeld(Moment now) {
        return wasRenewedWithin(length - length / 10, now);
    }

    /** Returns a counter that is incremented whenever the lease is renewed after it expired. */
    long period() {
        return period;
    }

    /**
     * Whether the lease has been held without interruption since the given generation began, so that no instance has
     * had a reason to consider this process dead.
     */
    boolean isHeldSince(long since, Moment now) {
        return period == since && isHeld(now);
    }

    /**
     * Whether this process may treat other owners with an expired lease as dead. A database outage expires all leases,
     * so other owners get half a lease duration to renew theirs.
     */
    boolean maySuspectOthers(Moment now) {
        return steadySince != null
                && wasRenewedWithin(length / 2, now)
                && now.nanos() - steadySince.nanos() >= length / 2;
    }

    private boolean wasRenewedWithin(long nanos, Moment now) {
        return lastRenewalSentAt != null && now.nanosSince(lastRenewalSentAt) < nanos;
    }
}
