package io.coordination.operation;

/** The state of an operation. */
public enum OperationState {
    /** Waits for operations on which it depends. */
    WAITING,
    /** Waits for its turn. */
    QUEUED,
    /** Its body is inside, or pauses before another attempt, or has left and waits for the transaction of its caller to end. */
    RUNNING,
    /** Its caller was told of a time-out or a cancellation long ago, and its body is still inside. */
    ABANDONED,
    /** Its body has left, and what it did is being undone. */
    ROLLING_BACK,
    /** Over: nothing of it runs any more, and its turn has passed on. */
    SETTLED
}
