package io.coordination.lock;

import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** How much of the minimum hold of one grant the store has. {@link MinimumHolds} has the rules. Times are on the monotonic clock. */
final class StoredHold {

    private final Tenure tenure;

    /** The longest renewal that the store grants. */
    private final long longestRenewal;

    private Moment since;
    private long until;
    private long nextAttempt;
    private long requestedUntil;
    private long confirmedUntil;
    private Moment confirmedFrom;

    /** Whether the lease has expired for its holder. Nothing is sent after that. */
    boolean hasExpired;

    boolean isShuttingDown;

    /** Present while a request has no answer. */
    @Nullable
    CompletableFuture<Boolean> confirmation;

    StoredHold(Tenure tenure, Duration longestRenewal, Moment now) {
        this.tenure = tenure;
        this.longestRenewal = longestRenewal.toNanos();
        this.since = now;
        this.confirmedFrom = now;
    }

    void endAt(long end, Moment now) {
        if (end != until) {
            until = end;
            since = now;
            nextAttempt = now.nanos();
        }
    }

    void limitToLongestRenewal(Moment now) {
        endAt(Math.min(until, now.nanos() + longestRenewal), now);
    }

    boolean isConfirmed() {
        return until <= Math.max(confirmedUntil, tenure.endInStore());
    }

    boolean needsRenewals() {
        return !hasExpired && !isConfirmed();
    }

    /** Whether the hold has not passed, and the store can keep the rest of it without this process. */
    boolean fitsInStore(Moment now) {
        return now.nanos() < until && until - now.nanos() <= longestRenewal;
    }

    /** The monotonic clock stands still while the machine is suspended. */
    boolean hasPassedByAnyClock(Moment now) {
        return now.nanosSince(since) >= until - since.nanos();
    }

    long due() {
        return needsRenewals() ? Math.max(nextAttempt, until - longestRenewal) : Alarm.NEVER;
    }

    /** Returns the length to ask for. Pauses grow, because a store cannot merge waiting renewals of different lengths. */
    Duration attempt(Moment now) {
        nextAttempt = now.nanos() + Math.max(tenure.lease.toNanos(), now.nanos() - since.nanos()) / 12;
        requestedUntil = Math.max(requestedUntil, until);
        return Duration.ofNanos(until - now.nanos());
    }

    void retryUnlessOutstanding(Moment now) {
        if (confirmation == null) {
            nextAttempt = now.nanos();
        }
    }

    boolean isCoveredBy(LeaseRequest request) {
        return until <= request.sentAt().nanos() + request.lease().toNanos();
    }

    void renewed(LeaseRequest request, RenewAnswer.Renewed answer) {
        // The answer may be that to an earlier request of the same length
        long end = Math.min(request.sentAt().nanos(), answer.countsFrom().nanos())
                + request.lease().toNanos();
        if (end > confirmedUntil) {
            confirmedUntil = end;
            confirmedFrom = request.sentAt();
        }
    }

    /** A store that was written for release 0.1 or 0.2 may let an ordinary renewal shorten the lease. */
    void forgetIfRenewedSince() {
        if (tenure.countsFromAfter(confirmedFrom)) {
            confirmedUntil = 0;
        }
    }

    /** The store may keep the lease until then, whatever it has answered; 0 if it was never asked to. */
    long requestedUntil() {
        return requestedUntil;
    }

    /** The part of the hold that is left, if the store has confirmed it; otherwise zero. */
    Duration remaining(Moment now) {
        return Duration.ofNanos(isConfirmed() ? Math.max(0, until - now.nanos()) : 0);
    }
}
