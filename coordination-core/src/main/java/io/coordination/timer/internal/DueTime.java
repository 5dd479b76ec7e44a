package io.coordination.timer.internal;

import io.coordination.runtime.LogText;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The time at which a new timer is due. It is rounded up, so that no timer fires early. */
public sealed interface DueTime {

    Duration MAX_DELAY = Duration.ofDays(36_525);

    long micros();

    record At(long micros) implements DueTime {}

    /** Counts from the statement that stores the timer. */
    record After(long micros) implements DueTime {}

    static DueTime at(@Nullable Instant time, Instant now) {
        if (time == null || time.isBefore(Instant.EPOCH) || time.isAfter(now.plus(MAX_DELAY))) {
            throw new IllegalArgumentException(
                    "The time of a timer must be between 1970 and 100 years from now, but was " + time + ".");
        }
        return new At(roundUp(Duration.between(Instant.EPOCH, time)));
    }

    static After after(@Nullable Duration delay) {
        if (delay == null || delay.isNegative() || delay.compareTo(MAX_DELAY) > 0) {
            throw new IllegalArgumentException("The delay of a timer must be between zero and 100 years, but was "
                    + (delay == null ? null : LogText.of(delay)) + ".");
        }
        return new After(roundUp(delay));
    }

    private static long roundUp(Duration duration) {
        return TimeUnit.MICROSECONDS.convert(duration.plusNanos(999));
    }
}
