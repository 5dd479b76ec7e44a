package io.coordination.operation;

/** The policy for a new operation while the queue is full. */
public enum WhenFull {
    /** The new operation is rejected. */
    REJECT,
    /**
     * The caller waits a limited time for space in the queue. An operation that is submitted from within another
     * operation is rejected.
     */
    WAIT,
    /**
     * The most recently queued operation with the lowest priority is evicted if its priority is lower than that of the
     * new operation. Otherwise the new operation is rejected.
     */
    EVICT_LOWEST
}
