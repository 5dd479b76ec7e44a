package io.coordination;

/**
 * Thrown instead of committing a transaction that the database has already rolled back. That happens after an error
 * that the application has caught: after any error on PostgreSQL, and after a deadlock on MariaDB, MySQL and H2.
 * It also happens if the connection was lost during the transaction. Nothing of the transaction is committed.
 */
public final class TransactionAbortedException extends CoordinationException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception for the transaction with the given name, which may be empty. */
    public TransactionAbortedException(String transactionName) {
        super(
                describe(transactionName) + "the database has rolled it back after an error that the application"
                        + " caught. Let such errors end the transaction, or run the statement that may fail in a"
                        + " transaction with the propagation NESTED or REQUIRES_NEW.",
                null);
    }

    /**
     * Creates an exception for a transaction whose connection was lost.
     *
     * @hidden
     */
    @Internal
    public TransactionAbortedException(String transactionName, Throwable connectionFailure) {
        super(
                describe(transactionName) + "its connection to the database was lost. Repeat the transaction.",
                connectionFailure);
    }

    private static String describe(String name) {
        return "The transaction " + (name.isEmpty() ? "" : name + " ") + "is not committed: ";
    }
}
