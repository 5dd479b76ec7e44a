package io.coordination.spring.fresh;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Borrows a session's connection so that re-reading does not need a second one, and leaves it in the state that the
 * session's next transaction expects.
 */
final class SessionConnections {

    private final Map<SessionFactoryImplementor, Boolean> needsTransaction =
            Collections.synchronizedMap(new WeakHashMap<>());

    void withConnection(SessionImplementor session, Consumer<Connection> reader) {
        try {
            session.doWork(connection -> {
                if (isOutsideTransaction(session)
                        && (!connection.getAutoCommit() || needsTransaction(session.getFactory()))) {
                    runInNewTransaction(connection, reader);
                } else {
                    reader.accept(connection);
                }
            });
        } finally {
            // Returns the connection to the pool, unless the session is configured to keep it
            session.afterOperation(true);
        }
    }

    /**
     * With a pool that disables auto-commit, a read outside a transaction implicitly begins one in the database, and
     * the code under the lock would see its snapshot. The session's next transaction would continue and commit it
     * anyway, so committing it now persists nothing extra.
     */
    static void endImplicitTransaction(SessionImplementor session) {
        if (isOutsideTransaction(session)) {
            session.doWork(connection -> {
                if (!connection.getAutoCommit()) {
                    connection.commit();
                }
            });
        }
    }

    /**
     * Whether the session is outside any transaction. An open result set counts as a transaction, because a commit
     * would close it.
     */
    private static boolean isOutsideTransaction(SessionImplementor session) {
        return !session.isTransactionInProgress()
                && !TransactionSynchronizationManager.isActualTransactionActive()
                && !session.getTransactionCoordinator()
                        .getTransactionCoordinatorBuilder()
                        .isJta()
                && !session.getJdbcCoordinator()
                        .getLogicalConnection()
                        .getResourceRegistry()
                        .hasRegisteredResources();
    }

    private static void runInNewTransaction(Connection connection, Consumer<Connection> reader) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        try {
            reader.accept(connection);
        } finally {
            // A session that does not keep its connection may have returned it already
            if (!connection.isClosed()) {
                connection.rollback();
                connection.setAutoCommit(autoCommit);
            }
        }
    }

    /** Whether re-reading requires a transaction. PostgreSQL reads large objects only in a transaction. */
    private boolean needsTransaction(SessionFactoryImplementor factory) {
        return needsTransaction.computeIfAbsent(
                factory,
                unused -> factory.getJdbcServices().getDialect() instanceof PostgreSQLDialect
                        && EntityAttributes.hasLargeObjects(factory));
    }
}
