package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Finds the isolation level of the calling thread's transaction. */
public final class IsolationLevels {

    /** Cached, because querying a connection may cost a round trip. */
    private static final Map<Object, Integer> DEFAULTS = Collections.synchronizedMap(new WeakHashMap<>());

    private IsolationLevels() {}

    /** @param source the data source or session factory that has provided the connection */
    public static int of(Object source, Connection connection) throws SQLException {
        Integer level = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
        if (level == null) {
            level = DEFAULTS.get(source);
        }
        if (level == null) {
            level = connection.getTransactionIsolation();
            DEFAULTS.put(source, level);
        }
        return level;
    }

    /**
     * Returns the isolation level if the transaction has one snapshot for all its statements, and may have taken it
     * already. Otherwise, returns {@link Connection#TRANSACTION_NONE}.
     */
    public static int ofExistingSnapshot(Object source, Connection connection) throws SQLException {
        int level = DriverTransactionStatus.mayHaveRunStatements(connection)
                ? of(source, connection)
                : Connection.TRANSACTION_NONE;
        return level >= Connection.TRANSACTION_REPEATABLE_READ ? level : Connection.TRANSACTION_NONE;
    }
}
