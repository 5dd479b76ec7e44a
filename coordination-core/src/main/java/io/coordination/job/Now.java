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
record Now(long nanos, Instant time) {

    private static final Duration FAR = Duration.ofDays(1);

    /** Converts a time to the monotonic clock. Times far in the future are capped, which is sufficient for timers. */
    long nanosAt(Instant later) {
        return nanos + (later.isAfter(time.plus(FAR)) ? FAR : Duration.between(time, later)).toNanos();
    }

    Instant timeAt(long otherNanos) {
        return time.plusMillis((otherNanos - nanos) / 1_000_000);
    }

    static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
