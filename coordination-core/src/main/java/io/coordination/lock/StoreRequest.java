package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The request of this process for a lease, on behalf of its first waiter. There is one at a time for a resource. Between two attempts
 * it waits for a wake-up, or until it is worth asking again.
 */
final class StoreRequest {

    private static final long LONGEST_BACK_OFF = 5_000_000_000L;

    /** So many wake-ups within a retry interval lead to an attempt: of several processes that are woken one is served, and the others soon will be. */
    private static final int MOST_WOKEN = 16;

    final Ticket ticket;
    final Duration lease;
    private final long pause;
    private @Nullable LeaseRequest outstanding;
    private boolean wokenMeanwhile;
    private boolean clearedMeanwhile;
    private long due;
    private long wokenSince;
    private int woken;
    private int failures;
    private @Nullable Throwable failure;
    private AcquireAnswer.@Nullable Busy busy;

    StoreRequest(Waiter first) {
        this.ticket = first.ticket;
        this.lease = first.options.lease();
        this.pause = first.options.retryInterval().toNanos();
    }

    /** When something is to be done: the next attempt, or giving up an attempt that the store does not answer. */
    long due() {
        return due;
    }

    boolean isOutstanding() {
        return outstanding != null;
    }

    boolean isOutstanding(LeaseRequest request) {
        return request.equals(outstanding);
    }

    LeaseRequest attempt(Resource resource, Holder holder, Moment now) {
        LeaseRequest request = new LeaseRequest(resource, ticket, lease, holder, now);
        outstanding = request;
        wokenMeanwhile = false;
        clearedMeanwhile = false;
        // A grant counts from its attempt: an answer that takes longer than the lease is worth nothing.
        due = now.nanos() + lease.toNanos();
        return request;
    }

    void notGranted(AcquireAnswer answer, Moment now) {
        if (answer instanceof AcquireAnswer.Busy refusal) {
            busy(refusal, now);
        } else if (answer instanceof AcquireAnswer.Unknown unknown) {
            failed(unknown.cause(), now);
        }
    }

    private void busy(AcquireAnswer.Busy answer, Moment now) {
        outstanding = null;
        failures = 0;
        failure = null;
        busy = answer;
        boolean isTooLong = answer.remaining().compareTo(LockOptions.LONGEST) > 0;
        Duration remaining = isTooLong ? LockOptions.LONGEST : answer.remaining();
        due = now.nanos() + Math.max(pause, remaining.toNanos());
        if (clearedMeanwhile) {
            cleared(now);
        } else if (wokenMeanwhile) {
            woken(now);
        }
    }

    void failed(Throwable cause, Moment now) {
        outstanding = null;
        failure = cause;
        long backOff = pause << Math.min(failures++, 10);
        due = now.nanos() + Math.min(backOff, Math.max(pause, LONGEST_BACK_OFF));
    }

    /**
     * The store has confirmed the release of a lease of this process, which may have been in the way. That happens once for each release, so it needs
     * no limit. It must not use up the one wake-up by which a store says that this request is served.
     */
    void cleared(Moment now) {
        if (outstanding != null) {
            clearedMeanwhile = true;
        } else {
            due = Math.min(due, now.nanos());
        }
    }

    /** Brings the next attempt forward to now, unless many wake-ups have come to nothing within a retry interval. */
    void woken(Moment now) {
        if (outstanding != null) {
            wokenMeanwhile = true;
            return;
        }
        if (woken == 0 || now.nanos() - wokenSince >= pause) {
            wokenSince = now.nanos();
            woken = 0;
        }
        long attempt = woken < MOST_WOKEN ? now.nanos() : wokenSince + pause;
        if (attempt < due) {
            due = attempt;
            woken++;
        }
    }

    boolean wasAnswered() {
        return failure != null || busy != null;
    }

    Refusal refusal() {
        return failure == null ? Refusal.busy(busy == null ? null : busy.holder()) : Refusal.storeUnavailable(failure);
    }

    /** For a waiter whose time is up. Without any answer it is not known whether the lock is busy. */
    Refusal refusalOutOfTime() {
        return !wasAnswered() && outstanding != null
                ? Refusal.storeUnavailable(new TimeoutException("no answer before the wait ended"))
                : refusal();
    }

    /** The latest answer that another process has the lease; null if there was none. */
    AcquireAnswer.@Nullable Busy lastBusy() {
        return busy;
    }
}
