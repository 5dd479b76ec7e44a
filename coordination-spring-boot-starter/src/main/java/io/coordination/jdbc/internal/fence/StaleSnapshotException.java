package io.coordination.jdbc.internal.fence;

import io.coordination.lock.Resource;
import org.springframework.dao.ConcurrencyFailureException;

/** Thrown when a transaction may have read data from before the commit of an earlier holder. */
public class StaleSnapshotException extends ConcurrencyFailureException {

    public static final String ADVICE = "Acquire the lock before the transaction begins, or use READ_COMMITTED: set"
            + " spring.datasource.hikari.transaction-isolation=TRANSACTION_READ_COMMITTED.";

    private static final long serialVersionUID = 1L;

    StaleSnapshotException(Resource resource) {
        super("Another holder of the lock " + resource
                + " has committed since this transaction took its snapshot, so it"
                + " would work with old data. Repeat the transaction. " + ADVICE);
    }

    protected StaleSnapshotException(String message) {
        super(message);
    }
}
