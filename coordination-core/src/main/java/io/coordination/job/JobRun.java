package io.coordination.job;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One run of a job.
 *
 * @param instance the node id of the instance that has started it
 * @param startedAt by the clock of the store
 * @param duration so far, if it is running; until the crash was noticed, if it has crashed
 * @param failure the class of the exception that has ended it; null if there was none
 */
public record JobRun(
        JobTick tick,
        String instance,
        Instant startedAt,
        Duration duration,
        Outcome outcome,
        @Nullable String failure) {

    /** How a run has ended. */
    public enum Outcome {
        RUNNING,
        SUCCEEDED,
        /** The job has thrown an exception. */
        FAILED,
        /** The instance has fallen silent during the run, or the run has failed because of a lost lease or during a shutdown. */
        CRASHED,
        /** The lock of the job was busy. Of several such ticks in a row, the history has the first. */
        SKIPPED
    }
}
