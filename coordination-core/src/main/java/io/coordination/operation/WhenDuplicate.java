package io.coordination.operation;

/** The policy for a new operation whose id belongs to one that is not over yet. */
public enum WhenDuplicate {
    /** The new one is refused. */
    REJECT,
    /** The new one does not run: its caller gets the handle of the other one. */
    JOIN,
    /** The other one is cancelled if its turn has not come yet; if it has, the new one is refused. */
    REPLACE
}
