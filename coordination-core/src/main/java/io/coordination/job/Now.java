package io.coordination.job;

import java.time.Duration;
import java.time.Instant;

/**
 * One moment on two clocks.
 *
 * @param nanos the monotonic clock of this process
 * @param time the clock of the store, in whole milliseconds. After a read, it is ahead of it by at most the time that the request took to arrive.
 */
record Now(long nanos, Instant time) {

    private static final Duration FAR = Duration.ofDays(1);

    /** A time that is far ahead becomes an earlier one, which is enough for timers. */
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
