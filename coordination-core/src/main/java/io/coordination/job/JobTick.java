package io.coordination.job;

import java.time.Instant;

/**
 * The tick that a run is for.
 *
 * @param time when the run was due, by the clock of the store. A retry has the time of the run that has crashed.
 * @param attempt 1, and one more for each retry after a crash
 */
public record JobTick(Instant time, Cause cause, int attempt) {

    /** Why a job runs. */
    public enum Cause {
        /** The tick is the present one. */
        SCHEDULE,
        /** The tick was missed, and is made up. */
        CATCH_UP,
        /** An operator or the application has asked for a run. */
        MANUAL
    }
}
