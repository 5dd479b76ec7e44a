package io.coordination.jdbc.internal.transaction;

import static io.coordination.jdbc.internal.transaction.OptionalLibraries.HAS_HIBERNATE;

import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * A connection of the pool that the calling thread holds. Spring keeps one during a transaction and its callbacks,
 * and open-in-view until the request ends.
 *
 * @param isIdle false if it may have an open result, or the work of a transaction that is open or whose end has failed
 */
record HeldConnection(Connection connection, boolean isIdle) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    /** Returns null if the thread holds none of this data source. */
    static @Nullable HeldConnection find(DataSource dataSource) {
        // The starter's own callbacks hide the resources of a transaction that has ended
        Object hidden = TransactionOutcome.heldResources()
                .get(TransactionSynchronizationUtils.unwrapResourceIfNecessary(dataSource));
        for (ThreadTransaction known = ThreadTransaction.innermost(); known != null; known = known.outer()) {
            TransactionConnection held = known.connection();
            if (held != null && (held.isBoundTo(dataSource) || held.isHeldBy(hidden))) {
                // Other JPA providers than Hibernate return theirs with the commit
                Connection connection = held.isUnused() ? null : held.get();
                return connection == null
                        ? null
                        : new HeldConnection(connection, known.isEndConfirmed && !held.isInUse());
            }
        }
        HibernateTransaction ended = HAS_HIBERNATE && !TransactionSynchronizationManager.hasResource(dataSource)
                ? HibernateTransaction.findEnded(dataSource)
                : null;
        return ended == null ? null : new HeldConnection(ended.connection(), !ended.hasOpenResult());
    }

    /**
     * Makes the connection writable in auto-commit mode, and returns the action that restores it. Returns null if it is
     * busy or broken, or if that would commit statements that the application has run since its transaction.
     */
    @Nullable
    Runnable tryEnterAutoCommit() {
        Runnable restore = () -> {};
        try {
            boolean wasAutoCommit = connection.getAutoCommit();
            if (!isIdle || (!wasAutoCommit && DriverTransactionStatus.mayHaveRunStatements(connection))) {
                return null;
            }
            boolean wasReadOnly = connection.isReadOnly();
            restore = () -> restore(wasAutoCommit, wasReadOnly);
            if (!wasAutoCommit) {
                connection.setAutoCommit(true);
            }
            if (wasReadOnly) {
                connection.setReadOnly(false);
            }
            return restore;
        } catch (SQLException failure) {
            log.debug("Could not use the connection that this thread holds", failure);
            restore.run();
            return null;
        }
    }

    private void restore(boolean autoCommit, boolean readOnly) {
        try {
            if (readOnly) {
                connection.setReadOnly(true);
            }
            if (!autoCommit) {
                connection.setAutoCommit(false);
            }
        } catch (SQLException failure) {
            log.debug("Could not restore the settings of a broken connection; leaving it to the pool", failure);
        }
    }
}
