package io.coordination.operation;

/** The outcome reported to the caller of an operation. It never changes once reported. */
public enum OperationOutcome {
    /** The body returned, and success was reported to the caller. */
    SUCCEEDED,
    /** The body threw an exception. */
    FAILED,
    /** The body did not finish in time. */
    TIMED_OUT,
    /** The operation was cancelled while queued or running, or it lost its lease while running. */
    CANCELLED,
    /** A dependency did not succeed; the body never started. */
    SKIPPED,
    /** The operation timed out in the queue; the body never started. */
    EXPIRED,
    /** The operation was evicted from a full queue by one with a higher priority; the body never started. */
    EVICTED
}
