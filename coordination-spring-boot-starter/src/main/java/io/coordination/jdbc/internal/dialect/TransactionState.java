package io.coordination.jdbc.internal.dialect;

/** The state in which the check before the commit finds a transaction. */
public enum TransactionState {
    INTACT,
    /** No work is lost, but a statement such as {@code truncate} may have committed it and released its row locks. */
    MAY_HAVE_COMMITTED,
    ROLLED_BACK
}
