package io.coordination.spring.fresh;

import io.coordination.lock.Lease;
import io.coordination.lock.LockedWorkListener;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Warns if the caller's transaction reads from a snapshot that is older than the lock. */
final class TransactionSnapshotChecker implements LockedWorkListener {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private final StaleReadWarnings warnings;

    /** Cached per connection source, because querying a connection may cost a round trip. */
    private final Map<Object, Integer> defaultIsolations = Collections.synchronizedMap(new WeakHashMap<>());

    TransactionSnapshotChecker(StaleReadWarnings warnings) {
        this.warnings = warnings;
    }

    @Override
    public void beforeWork(Lease lease) {
        if (!StaleReadWarnings.isInTransaction()) {
            return;
        }
        TransactionSynchronizationManager.getResourceMap().forEach((source, resource) -> {
            // Other handles belong to JPA and may borrow a connection from the pool when accessed
            if (resource instanceof ConnectionHolder holder
                    && holder.getConnectionHandle() instanceof SimpleConnectionHandle handle) {
                check(source, handle.getConnection(), lease);
            }
        });
    }

    /** Must be called before any statement runs under the lease. */
    void check(Object source, Connection connection, Lease lease) {
        try {
            if (isUnusedLazyProxy(connection) || connection.getAutoCommit()) {
                return;
            }
            int isolation = isolation(source, connection);
            if (isolation >= Connection.TRANSACTION_REPEATABLE_READ
                    && DriverTransactionStatus.mayHaveRunStatements(connection)) {
                warnings.report(
                        StaleRead.SNAPSHOT,
                        lease,
                        isolation == Connection.TRANSACTION_SERIALIZABLE ? "SERIALIZABLE" : "REPEATABLE READ");
            }
        } catch (SQLException failure) {
            // The caller's next statement reports a broken connection or transaction
            log.debug(
                    "Cannot determine the isolation level of the transaction around the lock {}",
                    lease.resource(),
                    failure);
        }
    }

    /**
     * Whether the connection is a lazy proxy that has no physical connection yet. Inspecting {@code toString} is the
     * only way to determine this without borrowing a connection from the pool.
     */
    private static boolean isUnusedLazyProxy(Connection connection) {
        return connection instanceof ConnectionProxy && connection.toString().startsWith("Lazy Connection proxy");
    }

    private int isolation(Object source, Connection connection) throws SQLException {
        Integer isolation = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
        if (isolation == null) {
            isolation = defaultIsolations.get(source);
        }
        if (isolation == null) {
            isolation = connection.getTransactionIsolation();
            defaultIsolations.put(source, isolation);
        }
        return isolation;
    }
}
