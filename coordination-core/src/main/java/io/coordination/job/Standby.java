package io.coordination.job;

import java.time.Duration;
import java.time.Instant;

/**
 * Gives the instance that ran a job last a head start. The others then need one read to see that a tick is taken,
 * instead of a read, a claim that fails, and another read. Performs no I/O and is not thread-safe.
 */
final class Standby {

    /** How late a tick begins at most if that instance has stopped, or has no free thread. */
    private static final Duration MAX_DELAY = Duration.ofMillis(250);

    /** The delay is at most the period divided by this number, so that it never costs a tick. */
    private static final int PERIOD_DIVISOR = 10;

    private final Timetable timetable;

    /** Whether another instance has run the job since this one. */
    private boolean isStandingBy;

    /**
     * The last success at the previous read. A later one is that of another instance, unless this one has claimed a
     * tick since.
     */
    private Instant knownSuccess = Instant.MAX;

    Standby(Timetable timetable) {
        this.timetable = timetable;
    }

    void onRead(JobState state, boolean hasLocalRun) {
        isStandingBy |=
                !hasLocalRun && (state.running() != null || state.lastSuccess().isAfter(knownSuccess));
        knownSuccess = state.lastSuccess();
    }

    void onClaimResponse(boolean isClaimed) {
        isStandingBy = !isClaimed;
        knownSuccess = Instant.MAX;
    }

    /** Returns when this instance should look at the next tick, on the monotonic clock. */
    long nextTickAt(JobState state, ClockReading now) {
        Instant tick = timetable.next(state, now);
        long tickAt = now.nanosAt(tick);
        if (!isStandingBy || tick.equals(Instant.MAX)) {
            return tickAt;
        }
        Instant following = timetable.next(state, new ClockReading(tickAt, tick));
        Instant limit = tick.plus(MAX_DELAY.multipliedBy(PERIOD_DIVISOR));
        return tickAt
                + Duration.between(tick, ClockReading.earlier(following, limit)).toNanos() / PERIOD_DIVISOR;
    }
}
