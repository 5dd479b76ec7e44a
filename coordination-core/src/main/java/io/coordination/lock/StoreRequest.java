package io.coordination.lock;

import io.coordination.runtime.internal.ExponentialBackoff;
import io.coordination.time.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * This process's request for a lease, on behalf of its first waiter. There is at most one per resource. Between
 * attempts, it waits for a wake-up or for the next retry time.
 */
final class StoreRequest {

    private static final long MAX_BACKOFF_NANOS = 5_000_000_000L;

    /**
     * The maximum number of wake-ups per retry interval that trigger an attempt. More than one is allowed, because when
     * several processes are woken, only one gets the lock and the others are woken again soon.
     */
    private static final int MAX_WAKE_UPS = 16;

    final Ticket ticket;
    final Duration lease;
    private final long retryIntervalNanos;
    private @Nullable LeaseRequest outstanding;
    private boolean wokenDuringAttempt;
    private boolean releasedDuringAttempt;
    private long due;
    private long wakeUpWindowStart;
    private int wakeUpCount;
    private int failures;
    private @Nullable Throwable failure;
    private AcquireAnswer.@Nullable Busy busy;

    StoreRequest(Waiter first) {
        this.ticket = first.ticket;
        this.lease = first.options.lease();
        this.retryIntervalNanos = first.options.retryInterval().toNanos();
    }

    /** Returns when the next attempt is due, or when the outstanding attempt times out. */
    long due() {
        return due;
    }

    boolean isOutstanding() {
        return outstanding != null;
    }

    boolean isOutstanding(LeaseRequest request) {
        return request.equals(outstanding);
    }

    LeaseRequest startAttempt(Resource resource, Holder holder, Moment now) {
        LeaseRequest request = new LeaseRequest(resource, ticket, lease, holder, now);
        outstanding = request;
        wokenDuringAttempt = false;
        releasedDuringAttempt = false;
        // A lease is measured from the start of its attempt, so a response that takes longer than the lease is useless.
        due = now.nanos() + lease.toNanos();
        return request;
    }

    void onNotGranted(AcquireAnswer answer, Moment now) {
        if (answer instanceof AcquireAnswer.Busy busyAnswer) {
            onBusy(busyAnswer, now);
        } else if (answer instanceof AcquireAnswer.Unknown unknown) {
            onFailed(unknown.cause(), now);
        }
    }

    private void onBusy(AcquireAnswer.Busy answer, Moment now) {
        outstanding = null;
        failures = 0;
        failure = null;
        busy = answer;
        boolean isTooLong = answer.remaining().compareTo(LockOptions.LONGEST) > 0;
        Duration remaining = isTooLong ? LockOptions.LONGEST : answer.remaining();
        due = now.nanos() + Math.max(retryIntervalNanos, remaining.toNanos());
        if (releasedDuringAttempt) {
            onOwnLeaseReleased(now);
        } else if (wokenDuringAttempt) {
            onWakeUp(now);
        }
    }

    void onFailed(Throwable cause, Moment now) {
        outstanding = null;
        failure = cause;
        long maximum = Math.max(retryIntervalNanos, MAX_BACKOFF_NANOS);
        due = now.nanos() + ExponentialBackoff.nanos(retryIntervalNanos, Math.min(failures++, 10), maximum);
    }

    /**
     * Called when the store has confirmed the release of a lease of this process, which may have blocked this request.
     * This happens once per release, so it needs no rate limit. It must not consume the single wake-up with which a
     * store signals that this request is next.
     */
    void onOwnLeaseReleased(Moment now) {
        if (outstanding != null) {
            releasedDuringAttempt = true;
        } else {
            due = Math.min(due, now.nanos());
        }
    }

    /** Makes the next attempt due immediately, unless too many wake-ups within the retry interval were unsuccessful. */
    void onWakeUp(Moment now) {
        if (outstanding != null) {
            wokenDuringAttempt = true;
            return;
        }
        if (wakeUpCount == 0 || now.nanos() - wakeUpWindowStart >= retryIntervalNanos) {
            wakeUpWindowStart = now.nanos();
            wakeUpCount = 0;
        }
        long nextAttemptAt = wakeUpCount < MAX_WAKE_UPS ? now.nanos() : wakeUpWindowStart + retryIntervalNanos;
        if (nextAttemptAt < due) {
            due = nextAttemptAt;
            wakeUpCount++;
        }
    }

    boolean wasWokenDuringAttempt() {
        return wokenDuringAttempt;
    }

    boolean hasResponse() {
        return failure != null || busy != null;
    }

    Refusal refusal() {
        return failure == null ? Refusal.busy(busy == null ? null : busy.holder()) : Refusal.storeUnavailable(failure);
    }

    /** Returns the latest response stating that another process holds the lease, or null if there was none. */
    AcquireAnswer.@Nullable Busy lastBusy() {
        return busy;
    }
}
