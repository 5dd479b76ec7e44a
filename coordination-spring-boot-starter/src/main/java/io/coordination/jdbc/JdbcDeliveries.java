package io.coordination.jdbc;

import io.coordination.causal.Inbox;
import io.coordination.durable.Deliveries;
import io.coordination.durable.KeyTransaction;
import io.coordination.durable.ListenerName;
import io.coordination.jdbc.Dialect.Commit;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A table-backed store for the deliveries of listeners that run once per application. */
final class JdbcDeliveries implements Deliveries {

    private static final Duration COMMIT_ALLOWANCE = Duration.ofSeconds(30);

    private final DurableTables tables;
    private final CallersTransaction transaction;
    private final Supplier<PlatformTransactionManager> transactionManager;

    /** Whether the driver can pipeline statements. Determined when the first message is handled. */
    private volatile boolean canPipeline;

    JdbcDeliveries(
            DurableTables tables,
            CallersTransaction transaction,
            Supplier<PlatformTransactionManager> transactionManager) {
        this.tables = tables;
        this.transaction = transaction;
        this.transactionManager = transactionManager;
    }

    @Override
    public String toStorageKey(ListenerName listener, String key) {
        return tables.id(listener.topic(), listener.name(), "", key);
    }

    /** A database crash may lose this transaction, unless a listener has committed a later transaction. */
    @Override
    public <T> T runExclusively(ListenerName listener, Function<KeyTransaction, T> action) {
        return tables.inTransaction(
                Commit.MAY_BE_LOST, statements -> action.apply(new JdbcKeyTransaction(tables, statements, listener)));
    }

    /** Deletes the delivery last, so that an instance that is paused in its listener does not block other instances. */
    @Override
    public boolean handle(ListenerName listener, long position, Duration timeout, Inbox.Handling call)
            throws Exception {
        Inbox.Handling handling = () -> {
            applyNetworkTimeout(timeout.plus(COMMIT_ALLOWANCE));
            call.run();
        };
        String listenerId = tables.id(listener, "");
        PlatformTransactionManager original = transactionManager.get();
        try {
            return canPipeline && DeleteOnCommitTransactionManager.canReplace(original)
                    ? deleteWithCommit(
                            new DeleteOnCommitTransactionManager(
                                    (DataSourceTransactionManager) original,
                                    transaction,
                                    delete(tables, listenerId, position)),
                            listener,
                            handling)
                    : deleteBeforeCommit(original, listener, position, handling);
        } catch (HandlingFailedException checked) {
            throw checked.failure;
        }
    }

    private boolean deleteWithCommit(
            DeleteOnCommitTransactionManager manager, ListenerName listener, Inbox.Handling handling) {
        try {
            new TransactionTemplate(manager).executeWithoutResult(status -> {
                requireOwnTransaction(listener);
                HandlingFailedException.run(handling);
            });
            return true;
        } catch (DeleteOnCommitTransactionManager.NothingDeletedException alreadyDeleted) {
            return false;
        }
    }

    private boolean deleteBeforeCommit(
            PlatformTransactionManager manager, ListenerName listener, long position, Inbox.Handling handling) {
        return Objects.requireNonNull(new TransactionTemplate(manager).execute(status -> {
            requireOwnTransaction(listener);
            canPipeline = transaction.runInside(jdbc -> Dialect.of(jdbc).canPipeline(jdbc));
            Runnable requireNotRolledBack = watchForRollback(listener);
            HandlingFailedException.run(handling);
            requireNotRolledBack.run();
            boolean deleted = delete(tables.id(listener, ""), position);
            if (!deleted) {
                status.setRollbackOnly();
            }
            return deleted;
        }));
    }

    /**
     * Sets a network timeout on the transaction's connection until the transaction completes, unless the connection
     * already has one.
     */
    private void applyNetworkTimeout(Duration timeout) {
        Object unused = new JdbcTemplate(transaction.dataSource(), true).execute((Connection connection) -> {
            int original = NetworkTimeout.setTimeout(connection, (int) Math.min(Integer.MAX_VALUE, timeout.toMillis()));
            if (original != 0) {
                return NetworkTimeout.setTimeout(connection, original);
            }
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    NetworkTimeout.restore(connection, original);
                }
            });
            return original;
        });
    }

    private void requireOwnTransaction(ListenerName listener) {
        if (!transaction.isActive()) {
            throw new IllegalStateException("The listener \"" + listener.name()
                    + "\" cannot run once for the application: the transaction manager does not begin"
                    + " transactions on the outbox's data source."
                    + " Make the transaction manager of that data source the primary one.");
        }
    }

    /**
     * Returns a check that fails if the transaction was rolled back. After a deadlock that the listener catches,
     * MariaDB, MySQL and H2 continue in a new transaction, so a marker row written before the listener ran is missing.
     * PostgreSQL rejects all further statements instead.
     */
    private Runnable watchForRollback(ListenerName listener) {
        if (transaction.runInside(jdbc -> Dialect.of(jdbc).abortsTransactionOnError())) {
            return () -> {};
        }
        String id = UUID.randomUUID().toString().replace("-", "");
        int unused = transaction.runInside(jdbc -> jdbc.update(
                "insert into " + tables.delivery + " (listener_id, log_position, key_id) values (?, 0, ?)", id, id));
        return () -> {
            if (!delete(id, 0)) {
                throw new IllegalStateException("The message counts as not handled by \"" + listener.name()
                        + "\": the database has rolled back its transaction after an error that the"
                        + " listener caught. Let the listener propagate such errors.");
            }
        };
    }

    private boolean delete(String listenerId, long position) {
        return transaction.runInside(
                        jdbc -> Dialect.of(jdbc).updateInCallersTransaction(jdbc, delete(tables, listenerId, position)))
                == 1;
    }

    static Sql delete(DurableTables tables, String listenerId, long position) {
        return new Sql(
                "delete from " + tables.delivery + " where listener_id = ? and log_position = ?", listenerId, position);
    }

    @Override
    public void clear(ListenerName listener, long upTo) {
        String listenerId = tables.id(listener, "");
        List<Long> unused = tables.runInBulkTransaction(statements -> {
            List<Long> cursor = tables.lockCursor(statements, listenerId);
            statements.execute(new Sql(
                    "delete from " + tables.delivery + " where listener_id = ? and log_position <= ?",
                    listenerId,
                    upTo));
            statements.execute(new Sql(
                    "delete from " + tables.key + " where listener_id = ? and not exists (select 1 from "
                            + tables.delivery + " d where d.key_id = " + tables.key + ".id)",
                    listenerId));
            return cursor;
        });
    }
}
