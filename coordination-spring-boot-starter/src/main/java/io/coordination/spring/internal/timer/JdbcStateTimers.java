package io.coordination.spring.internal.timer;

import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.transaction.CallersTransaction;
import io.coordination.jdbc.internal.transaction.Substitute;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.state.SharedStateStore;
import io.coordination.state.internal.StateTimeout;
import io.coordination.state.internal.StateTimers;
import io.coordination.timer.internal.DueTime;
import io.coordination.timer.internal.TimerName;
import io.coordination.timer.internal.TimerService;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The timers of one state definition, which are written in the transaction that changes the state. */
final class JdbcStateTimers implements StateTimers {

    private final String topic;
    private final TimerService service;
    private final SharedStateStore states;
    private final CallersTransaction transaction;
    private final Substitute onlyTable;

    /** Not the application's manager: with JPA and open-in-view, its commit would flush the request's entities. */
    private final TransactionTemplate ownTransaction;

    JdbcStateTimers(
            String topic, TimerService service, SharedStateStore states, String stateTable, OwnConnections own) {
        this.topic = topic;
        this.service = service;
        this.states = states;
        this.onlyTable = Substitute.withOnlyTable(stateTable);
        this.transaction = new CallersTransaction(own, Database.Explainer.NONE, onlyTable);
        DataSourceTransactionManager manager = new DataSourceTransactionManager(own.dataSource());
        TransactionTracker.attachTo(manager);
        this.ownTransaction = new TransactionTemplate(manager);
    }

    @Override
    public boolean writeAtomically(Callable<Boolean> writes) {
        service.activate();
        return states.isInTransaction() ? writeInTransaction(writes) : writeInOwnTransaction(writes);
    }

    private boolean writeInTransaction(Callable<Boolean> writes) {
        ThreadTransaction open = transaction.find();
        if (open == null || !states.isInTransaction()) {
            throw new IllegalStateException("A shared state with timeouts must change in one transaction with its"
                    + " timers, but the states or this transaction are not in the application's database. Create the"
                    + " table of shared states there, and not in a separate database for locks. Or use the bean Timers"
                    + " instead of the timeouts.");
        }
        try {
            return writes.call();
        } catch (Exception failure) {
            // The caller may catch the failure, and must not commit a state without its timers
            open.beforeCommit(() -> {
                throw new IllegalStateException(
                        "The transaction is rolled back, because a state could not be stored with its timeouts.",
                        failure);
            });
            throw failure instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(failure);
        }
    }

    private boolean writeInOwnTransaction(Callable<Boolean> writes) {
        try {
            return transaction.runWithManager(
                    () -> Boolean.TRUE.equals(ownTransaction.execute(status -> writeInTransaction(writes))));
        } catch (DataAccessException failure) {
            if (SqlErrors.isLockConflict(failure)) {
                return false;
            }
            throw failure;
        }
    }

    @Override
    public void set(String id, StateTimeout timeout, Duration delay) {
        service.set(new TimerName(topic, id), DueTime.after(delay), timeout.toText(), Map.of());
    }

    @Override
    public void cancel(String id) {
        service.store.cancel(new TimerName(topic, id));
    }

    @Override
    public boolean isPending(String id) {
        return !service.store.find(List.of(new TimerName(topic, id))).isEmpty();
    }

    @Override
    public boolean hasOneStateTable() {
        return transaction.run(onlyTable.test()::test);
    }
}
