package io.coordination.job;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One run of a job, or a series of skipped ticks that begins with the given one.
 *
 * @param instance the node id of the instance that started the run
 * @param startedAt the start time according to the store's clock
 * @param duration the duration of the run: the time elapsed so far if it is running, or the time until the crash was
 *     detected if it crashed
 * @param failure the class name of the exception that ended the run, or null if there was none
 * @param message the beginning of that exception's message, or null if there is none
 * @param skip why the tick was skipped, or null if it was not. Release 0.3 recorded no reason
 */
public record JobRun(
        JobTick tick,
        String instance,
        Instant startedAt,
        Duration duration,
        Outcome outcome,
        @Nullable String failure,
        @Nullable String message,
        @Nullable Skip skip) {

    /** Creates a run without a message. */
    public JobRun(
            JobTick tick,
            String instance,
            Instant startedAt,
            Duration duration,
            Outcome outcome,
            @Nullable String failure) {
        this(tick, instance, startedAt, duration, outcome, failure, null, null);
    }

    JobRun withMessage(@Nullable String value) {
        return new JobRun(tick, instance, startedAt, duration, outcome, failure, value, skip);
    }

    JobRun withSkip(SkipReason reason, int ticks) {
        return new JobRun(tick, instance, startedAt, duration, outcome, failure, message, new Skip(reason, ticks));
    }

    /**
     * Ticks that were due and did not run.
     *
     * @param ticks their number. Of the ticks between two runs, at most 1,000 are counted
     */
    public record Skip(SkipReason reason, int ticks) {}

    /** The reason why ticks did not run, as seen by the instance that has recorded them. */
    public enum SkipReason {
        /** An earlier run was still in progress. */
        STILL_RUNNING,
        /** An earlier run had crashed, and its lease had not expired yet. */
        CRASH,
        /** Its thread did not start in time, usually because the scheduler had no free one. */
        NO_THREAD,
        /** The store did not respond. */
        STORE_UNAVAILABLE,
        /** No instance was running and willing to run the job, for example because its group had no leader. */
        NO_INSTANCE,
        /** Another caller held the job's lock. */
        LOCK_BUSY,
        /** The minimum hold of the last run had not ended. */
        MINIMUM_HOLD,
        /** The job was paused. */
        PAUSED;

        /** {@return whether the application or an operator has asked for this, so that it is no problem} */
        public boolean isIntended() {
            return this == MINIMUM_HOLD || this == PAUSED;
        }
    }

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
        /** The job did not run; see {@link JobRun#skip}. */
        SKIPPED
    }
}
