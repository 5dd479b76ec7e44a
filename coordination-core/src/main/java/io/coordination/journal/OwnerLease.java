package io.coordination.journal;

import io.coordination.time.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The lease of this process in the journal, by its own clock. Pure. The lease only says when to look at an attempt; the verdict decides about it.
 */
final class OwnerLease {

    private final long length;

    /** When the last confirmed renewal was sent; null before the first. */
    private @Nullable Moment renewedFrom;

    /** Since when all renewals were confirmed promptly; null after a failure. */
    private @Nullable Moment steadySince;

    private long period;

    OwnerLease(Duration length) {
        this.length = length.toNanos();
    }

    void renewed(Moment sent, Moment now) {
        if (!isHeld(now)) {
            period++;
        }
        if (steadySince == null || !wasRenewedWithin(length / 2, now)) {
            steadySince = now;
        }
        if (renewedFrom == null || sent.nanos() > renewedFrom.nanos()) {
            renewedFrom = sent;
        }
    }

    void failed() {
        steadySince = null;
    }

    /** A tenth is left for clocks that run at different speeds. */
    boolean isHeld(Moment now) {
        return wasRenewedWithin(length - length / 10, now);
    }

    /** Rises whenever the lease is renewed after it had ended. */
    long period() {
        return period;
    }

    /** Whether no instance has had a reason to take this process for dead since that period began. */
    boolean isUnbroken(long since, Moment now) {
        return period == since && isHeld(now);
    }

    /** An outage of the database ends all leases. Other owners get half a lease to renew theirs. */
    boolean maySuspectOthers(Moment now) {
        return steadySince != null
                && wasRenewedWithin(length / 2, now)
                && now.nanos() - steadySince.nanos() >= length / 2;
    }

    private boolean wasRenewedWithin(long nanos, Moment now) {
        return renewedFrom != null && now.nanosSince(renewedFrom) < nanos;
    }
}
