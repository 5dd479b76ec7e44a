package io.coordination.job;

import java.time.Duration;
import java.time.Instant;

/**
 * The delay before an instance retries a job whose tick is still due. It never extends beyond the next tick. Performs
 * no I/O and is not thread-safe.
 */
final class Backoff {

    private static final long INITIAL_PAUSE_NANOS = Duration.ofMillis(100).toNanos();

    private final long maxPause;
    private int refusals;
    private long endsAt;

    Backoff(long maxPause) {
        this.maxPause = maxPause;
    }

    /** Returns the end of the pause on the monotonic clock. */
    long endsAt() {
        return endsAt;
    }

    /** Starts a pause that is twice as long as the previous one. */
    void pause(Instant nextTick, Now now) {
        pauseUntil(nextTick, now);
        endsAt = Math.min(endsAt, now.nanos() + Math.min(maxPause, INITIAL_PAUSE_NANOS << Math.min(refusals++, 16)));
    }

    void pauseUntil(Instant nextTick, Now now) {
        Instant end = Now.earlier(nextTick, now.time().plus(Schedule.LONGEST));
        endsAt = now.nanos() + Duration.between(now.time(), end).toNanos();
    }

    void reset() {
        refusals = 0;
        endsAt = 0;
    }
}
