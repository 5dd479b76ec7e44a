package io.coordination.lock;

import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how much of a grant's minimum hold the store has recorded. See {@link MinimumHolds} for the rules. Times are
 * on the monotonic clock.
 */
final class StoredHold {

    private final StoreLease storeLease;

    /** The maximum renewal that the store grants. */
    private final long maxRenewal;

    private Moment since;
    private long until;
    private long nextAttemptAt;
    private long requestedUntil;
    private long confirmedUntil;

    /** Whether the lease has expired for its holder. Nothing is sent after that. */
    boolean hasExpired;

    boolean isShuttingDown;

    /** Non-null while a request is awaiting its response. */
    @Nullable
    CompletableFuture<Boolean> confirmation;

    StoredHold(StoreLease storeLease, Duration maxRenewal, Moment now) {
        this.storeLease = storeLease;
        this.maxRenewal = maxRenewal.toNanos();
        this.since = now;
    }

    void endAt(long end, Moment now) {
        if (end != until) {
            until = end;
            since = now;
            nextAttemptAt = now.nanos();
        }
    }

    void limitToMaxRenewal(Moment now) {
        endAt(Math.min(until, now.nanos() + maxRenewal), now);
    }

    boolean isConfirmed() {
        return until <= Math.max(confirmedUntil, storeLease.storeExpiry());
    }

    boolean isRenewalNeeded() {
        return !hasExpired && !isConfirmed();
    }

    /** Whether the hold has not yet elapsed and the store can keep the remainder without this process. */
    boolean canStoreKeepRemainder(Moment now) {
        return now.nanos() < until && until - now.nanos() <= maxRenewal;
    }

    /**
     * Whether the hold has elapsed on the monotonic clock or the wall clock. Both are checked, because the monotonic
     * clock stops while the machine is suspended.
     */
    boolean hasElapsedByAnyClock(Moment now) {
        return now.nanosSince(since) >= until - since.nanos();
    }

    long due() {
        return isRenewalNeeded() ? Math.max(nextAttemptAt, until - maxRenewal) : Alarm.NEVER;
    }

    /**
     * Records an attempt and returns the duration to request. The retry delay grows, because a store cannot merge
     * pending renewals of different lengths.
     */
    Duration startAttempt(Moment now) {
        nextAttemptAt = now.nanos() + Math.max(storeLease.lease.toNanos(), now.nanos() - since.nanos()) / 12;
        requestedUntil = Math.max(requestedUntil, until);
        return Duration.ofNanos(until - now.nanos());
    }

    void retryUnlessOutstanding(Moment now) {
        if (confirmation == null) {
            nextAttemptAt = now.nanos();
        }
    }

    boolean isCoveredBy(LeaseRequest request) {
        return until <= request.sentAt().nanos() + request.lease().toNanos();
    }

    void onRenewed(LeaseRequest request, RenewAnswer.Renewed answer) {
        // The response may belong to an earlier request of the same length
        long end = Math.min(request.sentAt().nanos(), answer.countsFrom().nanos())
                + request.lease().toNanos();
        confirmedUntil = Math.max(confirmedUntil, end);
    }

    /**
     * Returns the time until which the store may keep the lease, regardless of its responses, or 0 if no hold was
     * requested.
     */
    long requestedUntil() {
        return requestedUntil;
    }

    /** Returns the remaining hold if the store has confirmed it, and zero otherwise. */
    Duration remaining(Moment now) {
        return Duration.ofNanos(isConfirmed() ? Math.max(0, until - now.nanos()) : 0);
    }
}
