package io.coordination.job;

import io.coordination.runtime.internal.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;

/**
 * The delay before an instance retries a job whose tick (scheduled execution time) is still due. The delay never
 * extends beyond the next tick. Performs no I/O and is not thread-safe.
 */
final class Backoff {

    private static final long INITIAL_PAUSE_NANOS = Duration.ofMillis(100).toNanos();

    private final long maxPauseNanos;
    private int pauseCount;
    private long endsAt;

    Backoff(long maxPauseNanos) {
        this.maxPauseNanos = maxPauseNanos;
    }

    /** Returns the end of the pause on the monotonic clock. */
    long endsAt() {
        return endsAt;
    }

    /** Starts a pause that is about twice as long as the previous one. It varies, as a lock may be busy periodically. */
    void pause(Instant nextTick, ClockReading now) {
        pauseUntil(nextTick, now);
        long limit = ExponentialBackoff.nanos(INITIAL_PAUSE_NANOS, Math.min(pauseCount++, 16), maxPauseNanos);
        long jitter = (now.nanos() * 0x9E3779B97F4A7C15L >>> 16) % (limit / 2 + 1);
        endsAt = Math.min(endsAt, now.nanos() + limit - jitter);
    }

    void pauseUntil(Instant nextTick, ClockReading now) {
        Instant end = ClockReading.earlier(nextTick, now.time().plus(Schedule.MAX_INTERVAL));
        endsAt = now.nanos() + Duration.between(now.time(), end).toNanos();
    }

    void endPause() {
        endsAt = 0;
    }

    void reset() {
        pauseCount = 0;
        endsAt = 0;
    }
}
