package io.coordination.operation;

/** The outcome that the caller of an operation was told. Never changes afterwards. */
public enum OperationOutcome {
    /** The body has returned, and its caller was told so. */
    SUCCEEDED,
    /** The body threw. */
    FAILED,
    /** The body did not end in time. */
    TIMED_OUT,
    /** It was cancelled, queued or running; or lost its lease while it ran. */
    CANCELLED,
    /** Something on which it depends did not succeed; its body never started. */
    SKIPPED,
    /** Its turn did not come in time; its body never started. */
    EXPIRED,
    /** It had to make room in a full queue for something more urgent; its body never started. */
    EVICTED
}
