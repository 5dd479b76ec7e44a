package io.coordination.lock;

/** The state of a lease, as far as its holder knows. */
public enum LeaseState {
    /** The lease is held, and its deadline has not passed. */
    HELD,
    /** The lease is held, but the last renewal failed or got no response. Renewal is retried until the deadline. */
    AT_RISK,
    /** The lease ended without being released, and another process may now hold the resource. This state is final. */
    LOST,
    /** The lease was released by its holder. This state is final. */
    RELEASED
}
