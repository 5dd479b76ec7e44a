package io.coordination.job;

import io.coordination.time.Moment;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Estimates the store's time from its responses. Until the first response, it uses the wall clock of this machine. Not
 * thread-safe.
 */
final class StoreClock {

    /** The store's time at which the monotonic clock was zero. */
    private Instant origin;

    private boolean isSynchronized;
    private Duration shift = Duration.ZERO;

    StoreClock(Moment start) {
        origin = start.instant().minusNanos(start.nanos());
    }

    /**
     * Adjusts the previous estimate only as far as this response requires, so that one slow response does not delay the
     * next tick.
     */
    void update(Instant storeTime, long sentAt, long receivedAt) {
        Instant earliest = storeTime.minusNanos(receivedAt);
        origin = isSynchronized
                ? ClockReading.earlier(ClockReading.later(origin, earliest), storeTime.minusNanos(sentAt))
                : earliest;
        isSynchronized = true;
    }

    void setShift(Duration value) {
        shift = value;
    }

    ClockReading at(long nanos) {
        return new ClockReading(nanos, origin.plusNanos(nanos).plus(shift).truncatedTo(ChronoUnit.MILLIS));
    }
}
