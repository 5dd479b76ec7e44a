package io.coordination.spring.internal.jpa;

import io.coordination.jdbc.internal.fence.TransactionFence;
import io.coordination.jdbc.internal.transaction.IsolationLevels;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionConnection;
import io.coordination.lock.Lease;
import io.coordination.lock.LockedWorkListener;
import io.coordination.lock.internal.FenceableLease;
import java.sql.Connection;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Warns if the caller's transaction reads from a snapshot that is older than the lock. */
public record TransactionSnapshotChecker(StaleReadWarnings warnings) implements LockedWorkListener {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    @Override
    public void beforeWork(Lease lease) {
        if (ThreadTransaction.current() == null) {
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

    /**
     * Returns whether the snapshot may be older than the lease. Must be called before any statement runs under the
     * lease.
     */
    boolean check(Object source, Connection connection, Lease lease) {
        TransactionFence.Snapshot fenced =
                TransactionFence.snapshotFor(lease.resource(), FenceableLease.peekToken(lease));
        try {
            if (TransactionConnection.isUnusedLazyProxy(connection)
                    || connection.getAutoCommit()
                    || fenced == TransactionFence.Snapshot.CURRENT) {
                return false;
            }
            int isolation = IsolationLevels.ofExistingSnapshot(source, connection);
            if (isolation == Connection.TRANSACTION_NONE) {
                return false;
            }
            warnings.report(
                    fenced == TransactionFence.Snapshot.COMPARED ? StaleRead.FENCED_SNAPSHOT : StaleRead.SNAPSHOT,
                    lease,
                    isolation == Connection.TRANSACTION_SERIALIZABLE ? "SERIALIZABLE" : "REPEATABLE READ");
        } catch (SQLException failure) {
            ThreadTransaction.onStatementFailure(connection, failure);
            log.debug(
                    "Cannot determine the isolation level of the transaction around the lock {}",
                    lease.resource(),
                    failure);
        }
        return true;
    }
}
