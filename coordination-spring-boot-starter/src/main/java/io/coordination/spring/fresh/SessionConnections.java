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

/** Lends the connection of a session, so that re-reading needs no second one, and leaves it as the session's next transaction expects it. */
final class SessionConnections {

    private final Map<SessionFactoryImplementor, Boolean> needsTransaction =
            Collections.synchronizedMap(new WeakHashMap<>());

    void use(SessionImplementor session, Consumer<Connection> reader) {
        try {
            session.doWork(connection -> {
                if (isOutsideTransactions(session)
                        && (!connection.getAutoCommit() || needsTransaction(session.getFactory()))) {
                    inOwnTransaction(connection, reader);
                } else {
                    reader.accept(connection);
                }
            });
        } finally {
            // Returns the connection to the pool, unless the session is set to keep it
            session.afterOperation(true);
        }
    }

    /**
     * In a pool without auto-commit, a read outside a transaction begins one in the database. Its snapshot would serve the locked work. The session's next
     * transaction would continue and commit it, so committing it now saves nothing else.
     */
    static void endImplicitTransaction(SessionImplementor session) {
        if (isOutsideTransactions(session)) {
            session.doWork(connection -> {
                if (!connection.getAutoCommit()) {
                    connection.commit();
                }
            });
        }
    }

    /** An open result set counts as a transaction, as a commit would close it. */
    private static boolean isOutsideTransactions(SessionImplementor session) {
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

    private static void inOwnTransaction(Connection connection, Consumer<Connection> reader) throws SQLException {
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

    /** PostgreSQL reads large objects only in a transaction. */
    private boolean needsTransaction(SessionFactoryImplementor factory) {
        return needsTransaction.computeIfAbsent(
                factory,
                unused -> factory.getJdbcServices().getDialect() instanceof PostgreSQLDialect
                        && Attributes.hasLargeObjects(factory));
    }
}
