package io.coordination.spring.internal.jpa;

import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.transaction.IsolationLevels;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.hibernate.JDBCException;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.MySQLDialect;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Borrows a session's connection so that re-reading does not need a second one. A read that fails there neither reaches
 * the caller nor aborts its transaction, unless it has lost the connection.
 */
final class SessionConnections {

    private static final Map<SessionFactoryImplementor, Boolean> NEEDS_TRANSACTION =
            Collections.synchronizedMap(new WeakHashMap<>());

    private SessionConnections() {}

    /** Runs reads on a borrowed connection. */
    record Reader(Connection connection, Recovery recovery) {

        void attempt(Runnable read, Consumer<Exception> onFailure) {
            try {
                read.run();
            } catch (RuntimeException failure) {
                ThreadTransaction.onStatementFailure(connection, failure);
                onFailure.accept(failure);
                try {
                    recovery.makeUsable(failure);
                } catch (SQLException brokenConnection) {
                    ThreadTransaction.onStatementFailure(connection, brokenConnection);
                    failure.addSuppressed(brokenConnection);
                }
            }
        }
    }

    /** Makes a connection usable again after a read has failed. */
    @FunctionalInterface
    interface Recovery {
        void makeUsable(RuntimeException failure) throws SQLException;
    }

    /** @param onUnusable is told why no read is possible, unless the reads have run */
    static void read(SessionImplementor session, Consumer<Reader> reads, Consumer<@Nullable Exception> onUnusable) {
        Connection connection = null;
        try {
            connection = connectionOf(session);
            if (isOutsideTransaction(session)
                    && (!connection.getAutoCommit() || needsTransaction(session.getFactory()))) {
                readInNewTransaction(connection, reads);
            } else if (isMySql(session) && (hasOpenResult(session) || isSerializable(session, connection))) {
                // A statement would fail beside a streaming result, or load all of it.
                // Under SERIALIZABLE, it would lock rows.
                onUnusable.accept(null);
            } else if (dialect(session) instanceof PostgreSQLDialect && !connection.getAutoCommit()) {
                readInSavepoint(connection, reads);
            } else {
                boolean isInTransaction = !connection.getAutoCommit();
                reads.accept(new Reader(connection, failure -> {
                    if (isInTransaction && isRollback(failure)) {
                        throw new TransactionLostException(failure);
                    }
                }));
            }
        } catch (TransactionLostException lost) {
            throw session.getExceptionConverter().convert(lost.failure);
        } catch (SQLException | JDBCException failure) {
            if (connection != null) {
                ThreadTransaction.onStatementFailure(connection, failure);
            }
            onUnusable.accept(failure);
        } finally {
            // Returns the connection to the pool, unless the session is configured to keep it
            session.afterOperation(true);
        }
    }

    /** The database has chosen a read as the victim of a deadlock. That must not be hidden from the caller. */
    private static final class TransactionLostException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final RuntimeException failure;

        TransactionLostException(RuntimeException failure) {
            super(failure);
            this.failure = failure;
        }
    }

    private static boolean isRollback(RuntimeException failure) {
        return failure instanceof JDBCException sql && SqlErrors.isSerializationFailure(sql);
    }

    /**
     * With a pool that disables auto-commit, a read outside a transaction implicitly begins one in the database, and
     * the code under the lock would see its snapshot. The session's next transaction would continue and commit it
     * anyway, so committing it now persists nothing extra.
     *
     * @return false if such a transaction may still be open
     */
    static boolean endImplicitTransaction(SessionImplementor session) {
        Connection connection = connectionOf(session);
        try {
            if (connection.getAutoCommit()) {
                return true;
            }
            if (isOutsideTransaction(session)) {
                connection.commit();
                return true;
            }
            return !mayReadSnapshot(session);
        } catch (SQLException brokenConnection) {
            return false;
        }
    }

    /** Whether a read on the session's connection may return rows that have been changed since. */
    static boolean mayReadSnapshot(SessionImplementor session) {
        if (isOutsideTransaction(session)) {
            return false;
        }
        Connection connection = connectionOf(session);
        try {
            return !connection.getAutoCommit()
                    && IsolationLevels.of(session.getFactory(), connection) >= Connection.TRANSACTION_REPEATABLE_READ;
        } catch (SQLException brokenConnection) {
            ThreadTransaction.onStatementFailure(connection, brokenConnection);
            return true;
        }
    }

    static Connection connectionOf(SessionImplementor session) {
        return session.getJdbcCoordinator().getLogicalConnection().getPhysicalConnection();
    }

    static boolean isMySql(SessionImplementor session) {
        return dialect(session) instanceof MySQLDialect;
    }

    private static Dialect dialect(SessionImplementor session) {
        return session.getFactory().getJdbcServices().getDialect();
    }

    private static boolean isSerializable(SessionImplementor session, Connection connection) throws SQLException {
        return !connection.getAutoCommit()
                && IsolationLevels.of(session.getFactory(), connection) == Connection.TRANSACTION_SERIALIZABLE;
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
                && !hasOpenResult(session);
    }

    private static boolean hasOpenResult(SessionImplementor session) {
        return session.getJdbcCoordinator()
                .getLogicalConnection()
                .getResourceRegistry()
                .hasRegisteredResources();
    }

    private static void readInSavepoint(Connection connection, Consumer<Reader> reads) throws SQLException {
        Savepoint savepoint = connection.setSavepoint();
        reads.accept(new Reader(connection, failure -> connection.rollback(savepoint)));
        connection.releaseSavepoint(savepoint);
    }

    private static void readInNewTransaction(Connection connection, Consumer<Reader> reads) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        try {
            reads.accept(new Reader(connection, failure -> connection.rollback()));
        } finally {
            // A session that does not keep its connection may have returned it already
            if (!connection.isClosed()) {
                connection.rollback();
                connection.setAutoCommit(autoCommit);
            }
        }
    }

    /** Whether re-reading requires a transaction. PostgreSQL reads large objects only in a transaction. */
    private static boolean needsTransaction(SessionFactoryImplementor factory) {
        return NEEDS_TRANSACTION.computeIfAbsent(
                factory,
                key -> factory.getJdbcServices().getDialect() instanceof PostgreSQLDialect
                        && EntityAttributes.hasLargeObjects(factory));
    }
}
