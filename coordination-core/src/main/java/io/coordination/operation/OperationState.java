package io.coordination.operation;

/** The state of an operation. */
public enum OperationState {
    /** Waiting for its dependencies. */
    WAITING,
    /** Queued, and waiting for an execution slot or for its key. */
    QUEUED,
    /** The body is running, is waiting for a retry, or has exited and the caller's transaction has not ended yet. */
    RUNNING,
    /** A timeout or cancellation was reported to the caller, and the body is still running after the grace period. */
    ABANDONED,
    /** The body has exited, and its work is being rolled back. */
    ROLLING_BACK,
    /** Finished: no part of the operation is running, and its execution slot has been released. */
    SETTLED
}
