package io.coordination.job;

import io.coordination.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The result of a scheduled call of a job.
 *
 * @hidden
 */
@Internal
public sealed interface JobCallResult {

    /**
     * The job ran. The failure is the exception that it threw, or null.
     *
     * @hidden
     */
    record Ran(@Nullable Throwable failure) implements JobCallResult {}

    /**
     * The job failed because it lost its lease, for example after a long process pause. This counts as a crash.
     *
     * @hidden
     */
    record Aborted(Throwable failure) implements JobCallResult {}

    /**
     * The job did not run.
     *
     * @hidden
     */
    enum NotRun implements JobCallResult {
        /** Another caller holds the job's lock. */
        LOCK_BUSY,
        /** The lock could not be acquired for another reason. */
        LOCK_UNAVAILABLE,
        /**
         * This instance declined to run the job, for example because it is not the leader. The call is retried while
         * the tick is due.
         */
        DECLINED,
        /**
         * The call did not reach the point at which it claims its {@linkplain JobTick tick}, so its effects are
         * unknown. This instance waits for the next tick.
         */
        NOT_REACHED,
        /** Only the lock of a wrapped ShedLock provider is busy. Its holder may be running the same tick. */
        PREVIOUS_PROVIDER_BUSY
    }
}
