package io.coordination.jdbc.internal.transaction;

/** What the database has done with a transaction before its commit. */
enum TransactionState {
    INTACT,
    /** No work is lost, but a statement such as {@code truncate} may have committed it and released its row locks. */
    MAY_HAVE_COMMITTED,
    ROLLED_BACK
}
