package io.coordination.job;

import org.jspecify.annotations.Nullable;

/** How a call of a job by its schedule ends. */
public sealed interface Ending {

    /** The job has run, and has thrown this exception, or none. */
    record Ran(@Nullable Throwable failure) implements Ending {}

    /** The job has failed because it has lost its lease, as after a long pause of the process. That counts as a crash. */
    record Aborted(Throwable failure) implements Ending {}

    /** The job has not run. */
    enum NotRun implements Ending {
        /** Another caller has the lock of the job. */
        LOCK_BUSY,
        /** The lock could not be obtained for another reason. */
        LOCK_UNAVAILABLE,
        /** This instance does not run the job now, for example because it is not the leader. It is asked again while the tick is due. */
        DECLINED,
        /** The call has not asked for its tick, and may have done anything. This instance waits for the next tick. */
        NOT_REACHED
    }
}
