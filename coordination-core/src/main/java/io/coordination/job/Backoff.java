package io.coordination.job;

import java.time.Duration;
import java.time.Instant;

/** The pause before an instance calls a job again whose tick is still due. It never lasts beyond the next tick. Pure, and not safe for threads. */
final class Backoff {

    private static final long FIRST_PAUSE = Duration.ofMillis(100).toNanos();

    private final long longestPause;
    private int refusals;
    private long endsAt;

    Backoff(long longestPause) {
        this.longestPause = longestPause;
    }

    /** On the monotonic clock. */
    long endsAt() {
        return endsAt;
    }

    /** Each pause is twice as long as the one before. */
    void pause(Instant nextTick, Now now) {
        pauseUntil(nextTick, now);
        endsAt = Math.min(endsAt, now.nanos() + Math.min(longestPause, FIRST_PAUSE << Math.min(refusals++, 16)));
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
