package io.coordination.operation;

/** The policy for a new operation whose id belongs to an operation that has not ended yet. */
public enum WhenDuplicate {
    /** The new operation is rejected. */
    REJECT,
    /** The new operation does not run. Its caller gets the handle of the existing operation. */
    JOIN,
    /** The existing operation is cancelled if it has not started yet. Otherwise the new operation is rejected. */
    REPLACE
}
