package io.coordination.jdbc;

import java.sql.Connection;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.ResourceHolderSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The calling thread's transaction on a data source. This is the only class that decides whether a statement
 * participates in that transaction.
 *
 * <p>The transaction belongs to the caller: this class never commits it, rolls it back or retries a statement in it,
 * and all exceptions propagate to the caller.
 */
final class CallersTransaction {

    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private final AutoCommitRunner autoCommitRunner;
    private final FeatureTables tables;

    CallersTransaction(DataSource dataSource, FeatureTables tables) {
        this.tables = tables;
        this.dataSource = KnownDataSources.unwrapTransactionAwareProxy(dataSource);
        this.jdbc = new JdbcTemplate(this.dataSource, true);
        this.autoCommitRunner = new AutoCommitRunner(this.dataSource, NetworkTimeout.DEFAULT_TIMEOUT, tables);
    }

    DataSource dataSource() {
        return dataSource;
    }

    /** Runs statements in this transaction, with a temporary network timeout on its connection. */
    <T> T runInside(Function<JdbcTemplate, T> statements) {
        return Objects.requireNonNull(jdbc.execute((Connection connection) -> NetworkTimeout.runWithTimeout(
                connection, () -> tables.withErrorExplanation(connection, () -> statements.apply(jdbc)))));
    }

    /** Runs statements in this transaction, or without a transaction if the thread has none. */
    <T> T run(Function<JdbcTemplate, T> statements) {
        return isActive() ? runInside(statements) : runOutside(statements);
    }

    /** Runs statements in auto-commit mode. They are retried after transient failures such as deadlocks. */
    <T> T runOutside(Function<JdbcTemplate, T> statements) {
        return autoCommitRunner.run(autoCommitJdbc -> {
            Dialect.of(autoCommitJdbc).limitLockWait(autoCommitJdbc);
            return statements.apply(autoCommitJdbc);
        });
    }

    /** Whether the thread's writes are currently committed or rolled back with this transaction. */
    boolean isActive() {
        return isAnyActive() && (hasBegun(dataSource) || isEnlisted());
    }

    /** Whether the thread has an active transaction on any data source. */
    boolean isAnyActive() {
        // Spring clears only the synchronizations before it calls afterCompletion
        return TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive()
                && !(TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder connection
                        && EndedTransactions.hasEnded(connection));
    }

    /**
     * Notifies the callback, after this transaction has completed, of whether it was committed. Without a transaction,
     * the callback runs immediately.
     */
    void afterCompletion(Consumer<Boolean> callback) {
        if (isActive()) {
            Runnable unused = TransactionOutcome.addListener(callback);
        } else {
            callback.accept(true);
        }
    }

    /**
     * Whether a transaction manager has begun a transaction on the data source. The JDBC manager marks its connection.
     * The JPA manager binds a connection that is not synchronized with the transaction, whereas connections that Spring
     * binds during another manager's transaction are synchronized.
     */
    private static boolean hasBegun(DataSource dataSource) {
        var manager = new DataSourceTransactionManager(dataSource) {

            private static final long serialVersionUID = 1L;

            boolean hasBegun() {
                return isExistingTransaction(doGetTransaction());
            }
        };
        return manager.hasBegun()
                || TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder connection
                        && !connection.isSynchronizedWithTransaction();
    }

    /** Whether this is a JTA transaction, in which every connection is enlisted. */
    private boolean isEnlisted() {
        return !isSingleResourceTransaction()
                && Boolean.FALSE.equals(jdbc.execute((Connection connection) -> {
                    // Some pools enlist a connection only when its first statement is created
                    connection.createStatement().close();
                    return connection.getAutoCommit();
                }));
    }

    /**
     * Whether the thread's transaction covers a single resource. A single-resource transaction manager binds its
     * resource without a synchronization. JTA binds no resource, and resources that are bound later have a
     * synchronization.
     */
    private static boolean isSingleResourceTransaction() {
        int synchronizedResources = 0;
        for (var resource : TransactionSynchronizationManager.getResourceMap().entrySet()) {
            if (resource.getKey() instanceof DataSource other && hasBegun(other)) {
                return true;
            }
            if (resource.getValue() instanceof ResourceHolderSupport holder
                    && !(holder instanceof ConnectionHolder)
                    && holder.isSynchronizedWithTransaction()) {
                synchronizedResources++;
            }
        }
        return synchronizedResources
                > TransactionSynchronizationManager.getSynchronizations().stream()
                        .filter(ResourceHolderSynchronization.class::isInstance)
                        .count();
    }
}
