package io.coordination.causal;

/** Determines when the messages of a topic are sent. */
public enum Publishing {
    /** Immediately, regardless of the outcome of the caller's transaction. */
    NOW,
    /**
     * After the caller's transaction commits, and not at all if it rolls back. Immediately if there is no transaction.
     * Works with JDBC, JPA and JTA. The commit does not wait for other instances. If the message is refused,
     * {@code publish} throws or the transaction fails; after the commit, only a shutdown can refuse it.
     */
    AFTER_COMMIT,
    /**
     * Like {@link #AFTER_COMMIT}, but the message is sent even if this process exits right after the commit: the
     * transaction writes it to an {@link Outbox}. The first message adds one round trip to a transaction on PostgreSQL,
     * and two on MariaDB and MySQL. Each further message adds one.
     */
    DURABLE
}
