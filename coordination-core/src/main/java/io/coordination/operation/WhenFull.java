package io.coordination.operation;

/** The policy for a new operation while the queue is full. */
public enum WhenFull {
    /** It is refused. */
    REJECT,
    /** Its caller waits for a place, for a limited time. An operation that is submitted within another one is refused. */
    WAIT,
    /** The youngest operation of the lowest priority makes room if that priority is lower; if none is lower, it is refused. */
    EVICT_LOWEST
}
