package io.coordination.job;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One run of a job.
 *
 * @param instance the node id of the instance that started the run
 * @param startedAt the start time according to the store's clock
 * @param duration the duration of the run: the time elapsed so far if it is running, or the time until the crash was
 *     detected if it crashed
 * @param failure the class name of the exception that ended the run, or null if there was none
 */
public record JobRun(
        JobTick tick,
        String instance,
        Instant startedAt,
        Duration duration,
        Outcome outcome,
        @Nullable String failure) {

    /** The outcome of a run. */
    public enum Outcome {
        RUNNING,
        SUCCEEDED,
        /** The job threw an exception. */
        FAILED,
        /**
         * The instance stopped responding during the run, or the run failed because of a lost lease or during a
         * shutdown.
         */
        CRASHED,
        /** The job's lock was busy. Of several consecutive skipped ticks, only the first is recorded in the history. */
        SKIPPED
    }
}
