package io.coordination.journal;

import io.coordination.time.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * This process's lease in the journal, measured by the local clock. A pure state machine. The lease only determines
 * when other instances examine an {@link Attempt} of this process; the outcome of the attempt is determined by its
 * {@link End} record in the journal. Thread-safe.
 */
final class OwnerLease {

    private final long durationNanos;

    /** When the last confirmed renewal was sent; null before the first renewal. */
    private @Nullable Moment lastRenewalSentAt;

    /** The time since which all renewals have been confirmed promptly; null after a failure. */
    private @Nullable Moment stableSince;

    private long generation;

    OwnerLease(Duration duration) {
        this.durationNanos = duration.toNanos();
    }

    synchronized void onRenewed(Moment sentAt, Moment now) {
        if (!isHeld(now)) {
            generation++;
        }
        if (stableSince == null || !wasRenewedWithin(durationNanos / 2, now)) {
            stableSince = now;
        }
        if (lastRenewalSentAt == null || sentAt.nanos() > lastRenewalSentAt.nanos()) {
            lastRenewalSentAt = sentAt;
        }
    }

    synchronized void onRenewalFailed() {
        stableSince = null;
    }

    /** Whether the lease is still valid, with a margin of one tenth of its duration for clock drift. */
    synchronized boolean isHeld(Moment now) {
        return wasRenewedWithin(durationNanos - durationNanos / 10, now);
    }

    /** Returns a counter that is incremented whenever the lease is renewed after it expired. */
    synchronized long generation() {
        return generation;
    }

    /**
     * Whether the lease has been held without interruption since the given generation began, so that no instance has
     * had a reason to consider this process dead.
     */
    synchronized boolean isHeldSince(long expectedGeneration, Moment now) {
        return generation == expectedGeneration && isHeld(now);
    }

    /**
     * Whether this process may treat other owners with an expired lease as dead. A database outage expires all leases,
     * so other owners get half a lease duration to renew theirs.
     */
    synchronized boolean maySuspectOthers(Moment now) {
        return stableSince != null
                && wasRenewedWithin(durationNanos / 2, now)
                && now.nanos() - stableSince.nanos() >= durationNanos / 2;
    }

    private boolean wasRenewedWithin(long nanos, Moment now) {
        return lastRenewalSentAt != null && now.nanosSince(lastRenewalSentAt) < nanos;
    }
}
