package io.coordination.operation;

/** The outcome of an operation's body, regardless of the result reported to its caller. */
public enum BodyOutcome {
    /** The body never ran. */
    NOT_STARTED,
    /** The body returned normally. */
    SUCCEEDED,
    /** The body threw an exception. */
    FAILED,
    /** The body had not returned when the executor was closed. */
    STILL_RUNNING,
    /** The journal does not tell how the body of a durable operation has ended, as after a crash. It may have succeeded. */
    UNKNOWN
}
