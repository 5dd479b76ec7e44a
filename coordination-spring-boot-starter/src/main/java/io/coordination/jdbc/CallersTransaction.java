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
 * The transaction that the calling thread has on a data source. Only this class decides whether a statement is part of it.
 *
 * <p>It belongs to the caller: it is neither committed nor rolled back here, no statement is repeated in it, and the caller gets every exception.
 */
final class CallersTransaction {

    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private final OwnConnections own;
    private final FeatureTables tables;

    CallersTransaction(DataSource dataSource, FeatureTables tables) {
        this.tables = tables;
        this.dataSource = KnownDataSources.outsideOfTransactions(dataSource);
        this.jdbc = new JdbcTemplate(this.dataSource, true);
        this.own = new OwnConnections(this.dataSource, NetworkTimeout.LONG, tables);
    }

    DataSource dataSource() {
        return dataSource;
    }

    /** Runs statements in this transaction. Meanwhile its connection has a network timeout. */
    <T> T runInside(Function<JdbcTemplate, T> statements) {
        return Objects.requireNonNull(jdbc.execute((Connection connection) ->
                NetworkTimeout.during(connection, () -> tables.explaining(connection, () -> statements.apply(jdbc)))));
    }

    /** Runs statements in this transaction, or outside if the thread has none. */
    <T> T run(Function<JdbcTemplate, T> statements) {
        return isActive() ? runInside(statements) : runOutside(statements);
    }

    /** Runs statements each of which is committed at once. They are repeated after a deadlock and the like. */
    <T> T runOutside(Function<JdbcTemplate, T> statements) {
        return own.run(alone -> {
            Dialect.of(alone).limitLockWait(alone);
            return statements.apply(alone);
        });
    }

    /** Whether what the thread writes now is committed or rolled back with this transaction. */
    boolean isActive() {
        return isAnyActive() && (hasBegun(dataSource) || isEnlisted());
    }

    /** Whether the thread has a transaction on any data source that has not ended. */
    boolean isAnyActive() {
        // Before afterCompletion Spring removes only the synchronizations
        return TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive()
                && !(TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder connection
                        && EndedTransactions.contain(connection));
    }

    /** Tells whether this transaction was committed, when it has ended; at once if the thread has none. */
    void afterCompletion(Consumer<Boolean> stays) {
        if (isActive()) {
            Runnable unused = Outcome.tell(stays);
        } else {
            stays.accept(true);
        }
    }

    /**
     * Whether a transaction manager has begun a transaction on a data source. The manager of JDBC marks its connection. That of JPA binds one that is not synchronized with the
     * transaction, whereas Spring synchronizes those that it binds within transactions of others.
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

    /** Whether the transaction is one of JTA, in which every connection takes part. */
    private boolean isEnlisted() {
        return !isOfOneResource()
                && Boolean.FALSE.equals(jdbc.execute((Connection connection) -> {
                    // Some pools let a connection take part only when it has a first statement
                    connection.createStatement().close();
                    return connection.getAutoCommit();
                }));
    }

    /** A manager of one resource binds that without a synchronization. JTA binds nothing, and what is bound later has one. */
    private static boolean isOfOneResource() {
        int bound = 0;
        for (var resource : TransactionSynchronizationManager.getResourceMap().entrySet()) {
            if (resource.getKey() instanceof DataSource other && hasBegun(other)) {
                return true;
            }
            if (resource.getValue() instanceof ResourceHolderSupport holder
                    && !(holder instanceof ConnectionHolder)
                    && holder.isSynchronizedWithTransaction()) {
                bound++;
            }
        }
        return bound
                > TransactionSynchronizationManager.getSynchronizations().stream()
                        .filter(ResourceHolderSynchronization.class::isInstance)
                        .count();
    }
}
