package io.coordination.jdbc;

import java.sql.PreparedStatement;
import java.util.Objects;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Runs the transaction for one message on PostgreSQL, and sends the statement that deletes its delivery together with
 * the commit. This saves a third of the round trips for a short listener. The application's transaction manager joins
 * this transaction, because it is bound to the same data source.
 */
final class DeleteOnCommitTransactionManager extends JdbcTransactionManager {

    private static final long serialVersionUID = 1L;

    /** Signals that the row no longer exists and that the transaction is rolled back. */
    static final class NothingDeletedException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        NothingDeletedException(Throwable cause) {
            super(cause);
        }
    }

    private final transient CallersTransaction transaction;
    private final transient Sql deleteStatement;

    DeleteOnCommitTransactionManager(
            DataSourceTransactionManager original, CallersTransaction transaction, Sql deleteStatement) {
        super(Objects.requireNonNull(original.getDataSource()));
        this.transaction = transaction;
        this.deleteStatement = deleteStatement;
        setDefaultTimeout(original.getDefaultTimeout());
        setTransactionExecutionListeners(original.getTransactionExecutionListeners());
    }

    /** Only plain JDBC managers can be replaced. Others, such as the JPA manager, may write during their commit. */
    static boolean canReplace(PlatformTransactionManager manager) {
        return (manager.getClass() == JdbcTransactionManager.class
                        || manager.getClass() == DataSourceTransactionManager.class)
                && ((DataSourceTransactionManager) manager).getTransactionSynchronization() == SYNCHRONIZATION_ALWAYS;
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
        // If no row is deleted, the statement fails and the server skips the commit
        String sql =
                "with deleted as (" + deleteStatement.text() + " returning 1) select 1 / count(*) from deleted; commit";
        try {
            boolean unused = transaction.runInside(jdbc ->
                    Boolean.TRUE.equals(jdbc.execute(sql, (PreparedStatement statement) -> {
                        PostgresDialect.forceReplanning(statement);
                        new ArgumentPreparedStatementSetter(deleteStatement.values()).setValues(statement);
                        return statement.execute();
                    })));
        } catch (DataAccessException failure) {
            throw SqlErrors.isDivisionByZero(failure) ? new NothingDeletedException(failure) : failure;
        }
        // The driver sends nothing, but this call lets the pool see that the transaction has ended
        super.doCommit(status);
    }
}
