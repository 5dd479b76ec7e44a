package io.coordination.job;

import java.time.Instant;

/**
 * A tick: one point in time at which a job is due. Every run belongs to a tick.
 *
 * @param time the time at which the run was due, according to the store's clock. A retry has the time of the crashed
 *     run
 * @param attempt the attempt number, starting at 1 and incremented for each retry after a crash
 */
public record JobTick(Instant time, Cause cause, int attempt) {

    /** The reason why a job runs. */
    public enum Cause {
        /** The tick is the current one. */
        SCHEDULE,
        /** The tick was missed and is being caught up on. */
        CATCH_UP,
        /** An operator or the application requested the run. */
        MANUAL
    }
}
