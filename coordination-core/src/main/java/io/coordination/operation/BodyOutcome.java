package io.coordination.operation;

/** The outcome of the body of an operation, whatever its caller was told. */
public enum BodyOutcome {
    /** It was never run. */
    NOT_STARTED,
    /** It has returned. */
    SUCCEEDED,
    /** It has thrown something. */
    FAILED,
    /** It had not left when the executor was closed. */
    STILL_RUNNING
}
