package io.coordination.jdbc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Stamps the messages of a transaction with the commit time, just before the commit. As a result, a transaction that
 * publishes first but commits last appears last in the log. A message that is published during the commit keeps its
 * insert time.
 */
final class CommitTimeSynchronization implements TransactionSynchronization {

    private static final int MAX_KEYS_PER_STATEMENT = 1_024;

    private final DurableTables tables;
    private final CallersTransaction transaction;
    private final List<String> keys = new ArrayList<>();
    private final Map<String, Runnable> callbacksByTopic = new HashMap<>();

    private CommitTimeSynchronization(DurableTables tables, CallersTransaction transaction) {
        this.tables = tables;
        this.transaction = transaction;
    }

    /** Returns the synchronization for the calling thread's transaction, registering one if necessary. */
    static CommitTimeSynchronization of(DurableTables tables, CallersTransaction transaction) {
        if (TransactionSynchronizationManager.getResource(tables) instanceof CommitTimeSynchronization bound) {
            return bound;
        }
        CommitTimeSynchronization created = new CommitTimeSynchronization(tables, transaction);
        TransactionSynchronizationManager.registerSynchronization(created);
        created.resume();
        return created;
    }

    void add(String key, String topic, Runnable onCommit) {
        keys.add(key);
        callbacksByTopic.put(topic, onCommit);
    }

    @Override
    public void suspend() {
        Object unused = TransactionSynchronizationManager.unbindResourceIfPossible(tables);
    }

    @Override
    public void resume() {
        TransactionSynchronizationManager.bindResource(tables, this);
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        for (int from = 0; from < keys.size(); from += MAX_KEYS_PER_STATEMENT) {
            List<String> batch = keys.subList(from, Math.min(keys.size(), from + MAX_KEYS_PER_STATEMENT));
            int unused = transaction.runInside(jdbc -> {
                Dialect dialect = Dialect.of(jdbc);
                return dialect.updateInCallersTransaction(
                        jdbc,
                        new Sql("update " + dialect.tableReferenceById(tables.log) + " set committed_at = ")
                                .add(dialect.statementTime())
                                .add(" where ")
                                .add(dialect.in("id", batch)));
            });
        }
    }

    /**
     * Unbinds early, because later callbacks may publish or begin another transaction. With JTA,
     * {@link #afterCompletion} may run on another thread.
     */
    @Override
    public void beforeCompletion() {
        suspend();
    }

    @Override
    public void afterCompletion(int status) {
        if (TransactionSynchronizationManager.getResource(tables) == this) {
            suspend();
        }
        if (status != STATUS_ROLLED_BACK) {
            callbacksByTopic.values().forEach(Runnable::run);
        }
    }
}
