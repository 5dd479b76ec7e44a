package io.coordination.job;

import java.time.Duration;
import java.time.Instant;

/**
 * One point in time on two clocks.
 *
 * @param nanos the monotonic clock of this process
 * @param time the store's clock, in whole milliseconds. After a read, it is ahead of the actual store clock by at most
 *     the time that the request took to arrive
 */
record ClockReading(long nanos, Instant time) {

    private static final Duration MAX_TIMER_DELAY = Duration.ofDays(1);

    /** Converts a time to the monotonic clock. Times far in the future are capped, which is sufficient for timers. */
    long nanosAt(Instant later) {
        return nanos
                + (later.isAfter(time.plus(MAX_TIMER_DELAY)) ? MAX_TIMER_DELAY : Duration.between(time, later))
                        .toNanos();
    }

    Instant timeAt(long otherNanos) {
        return time.plusMillis((otherNanos - nanos) / 1_000_000);
    }

    static Instant later(Instant first, Instant second) {
        return first.isAfter(second) ? first : second;
    }

    static Instant earlier(Instant first, Instant second) {
        return first.isBefore(second) ? first : second;
    }
}
