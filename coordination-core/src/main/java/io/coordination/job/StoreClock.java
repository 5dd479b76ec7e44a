package io.coordination.job;

import io.coordination.time.Moment;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Estimates the time of the store from its answers. Before the first one, it goes by the wall clock of this machine. Not safe for threads. */
final class StoreClock {

    /** The time of the store when the monotonic clock was at zero. */
    private Instant origin;

    private boolean isKnown;
    private Duration shift = Duration.ZERO;

    StoreClock(Moment start) {
        origin = Instant.EPOCH.plus(start.micros(), ChronoUnit.MICROS).minusNanos(start.nanos());
    }

    /** Moves an earlier estimate only as far as this answer demands, so that one slow answer does not delay the next tick. */
    void answered(Instant storeTime, long sentAt, long receivedAt) {
        Instant earliest = storeTime.minusNanos(receivedAt);
        origin = isKnown ? Now.earlier(Now.later(origin, earliest), storeTime.minusNanos(sentAt)) : earliest;
        isKnown = true;
    }

    void shiftBy(Duration value) {
        shift = value;
    }

    Now at(long nanos) {
        return new Now(nanos, origin.plusNanos(nanos).plus(shift).truncatedTo(ChronoUnit.MILLIS));
    }
}
