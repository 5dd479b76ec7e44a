package io.coordination.jdbc.internal.message;

import io.coordination.TransactionAbortedException;
import io.coordination.causal.Inbox;
import io.coordination.durable.Deliveries;
import io.coordination.durable.KeyTransaction;
import io.coordination.durable.ListenerName;
import io.coordination.durable.LogEntry;
import io.coordination.durable.TopicLog;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.transaction.CallersTransaction;
import io.coordination.jdbc.internal.transaction.ListenerConnections;
import io.coordination.jdbc.internal.transaction.ListenerTransaction;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;

/** A table-backed store for the deliveries of listeners that run once per application. */
public final class JdbcDeliveries implements Deliveries {

    private static final Duration COMMIT_ALLOWANCE = Duration.ofSeconds(30);

    private final ListenerConnections connections = new ListenerConnections();
    private final DurableTables tables;
    private final CallersTransaction transaction;
    private final Supplier<PlatformTransactionManager> transactionManager;

    /** Signals that another instance has deleted the delivery, and that the transaction is rolled back. */
    private static final class AlreadyHandledException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    public JdbcDeliveries(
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

    @Override
    public <T> T assignPositionsAndRunExclusively(
            TopicLog log,
            ListenerName listener,
            int maximum,
            IntConsumer onAssigned,
            Function<KeyTransaction, T> action) {
        return tables.inTransaction(Commit.DURABLE, statements -> {
            IntSupplier count = new Sequencer(tables).assignPositions(statements, listener.topic(), maximum);
            statements.commit();
            statements.whenSent(() -> onAssigned.accept(count.getAsInt()));
            statements.dialect.beginStatements(Commit.MAY_BE_LOST).forEach(sql -> statements.execute(new Sql(sql)));
            return action.apply(new JdbcKeyTransaction(tables, statements, listener));
        });
    }

    @Override
    public boolean handle(ListenerName listener, long position, Duration timeout, Inbox.Handling call)
            throws Exception {
        return handleAndDelete(listener, timeout, call, prefix -> tables.deleteDeliverySql(prefix, listener, position));
    }

    @Override
    public boolean handle(ListenerName listener, LogEntry entry, Duration timeout, Inbox.Handling call)
            throws Exception {
        return handleAndDelete(listener, timeout, call, prefix -> tables.deleteDeliverySql(prefix, listener, entry));
    }

    /** Deletes the delivery last, so that an instance that is paused in its listener does not block other instances. */
    private boolean handleAndDelete(
            ListenerName listener, Duration timeout, Inbox.Handling call, Function<String, Sql> deleteInSchema)
            throws Exception {
        tables.location.prepare();
        try {
            return ListenerTransaction.of(call)
                    .execute(
                            transactionManager.get(),
                            connections,
                            TransactionDefinition.PROPAGATION_REQUIRED,
                            call,
                            (status, callListener) -> {
                                requireTransaction(listener).watch();
                                transaction.setTimeoutUntilCompletion(timeout.plus(COMMIT_ALLOWANCE));
                                callListener.run();
                                transaction.require().refuseReplay();
                                return transaction.runInside(jdbc -> {
                                    transaction.deleteRowLast(
                                            jdbc,
                                            deleteInSchema.apply(requirePrefix(jdbc, listener)),
                                            AlreadyHandledException::new);
                                    return true;
                                });
                            });
        } catch (AlreadyHandledException rolledBack) {
            return false;
        } catch (TransactionAbortedException aborted) {
            throw new IllegalStateException(
                    "The message counts as not handled by \"" + listener.name() + "\". " + aborted.getMessage(),
                    aborted);
        }
    }

    /** In another database, the delivery would seem to be handled by another instance, and return forever. */
    private String requirePrefix(Session jdbc, ListenerName listener) {
        return tables.location.requirePrefix(
                jdbc, "The transaction of the listener \"" + listener.name() + "\" cannot record its message: ");
    }

    private ThreadTransaction requireTransaction(ListenerName listener) {
        ThreadTransaction open = transaction.find();
        if (open == null) {
            throw new IllegalStateException("The listener \"" + listener.name()
                    + "\" cannot run once for the application: the transaction manager does not begin"
                    + " transactions on the outbox's data source."
                    + " Make the transaction manager of that data source the primary one.");
        }
        return open;
    }

    @Override
    public boolean isPending(ListenerName listener, long position) {
        Sql sql = new Sql(
                "select 1 from " + tables.delivery + " where listener_id = ? and log_position = ?",
                tables.id(listener, ""),
                position);
        return tables.runWithoutTransaction(statements -> statements.hasRow(sql));
    }

    @Override
    public void clear(ListenerName listener, long upTo) {
        String listenerId = tables.id(listener, "");
        tables.runInBulkTransaction(statements -> {
            List<Long> cursor = tables.lockCursor(statements, listenerId);
            statements.execute(new Sql(
                    "delete from " + tables.delivery + " where listener_id = ? and log_position <= ?",
                    listenerId,
                    upTo));
            statements.execute(new Sql(
                    "delete from " + tables.key + " where listener_id = ? and not exists (select 1 from "
                            + tables.delivery + " d where d.key_id = " + statements.dialect.asAscii(tables.key + ".id")
                            + ")",
                    listenerId));
            return cursor;
        });
    }
}
