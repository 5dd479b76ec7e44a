package io.coordination.jdbc.internal.connection;

import org.springframework.dao.TransientDataAccessResourceException;

/** Refuses a caller in order to free its connection, which the lookup of a table may be waiting for. */
public final class PendingLookupException extends TransientDataAccessResourceException {

    private static final long serialVersionUID = 1L;

    PendingLookupException(String table) {
        super("The connection pool may have been replaced, and has had no free connection yet with which to find the"
                + " table " + table + ". Try again.");
    }
}
