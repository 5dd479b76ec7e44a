package io.coordination.jdbc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Writes the time of the commit into the messages of a transaction, just before that commit. So a transaction that publishes first and
 * commits last comes last in the log. A message that is published during the commit keeps the time of its insert.
 */
final class CommitTime implements TransactionSynchronization {

    private static final int KEYS_IN_A_STATEMENT = 1_024;

    private final DurableTables tables;
    private final CallersTransaction transaction;
    private final List<String> keys = new ArrayList<>();
    private final Map<String, Runnable> byTopic = new HashMap<>();

    private CommitTime(DurableTables tables, CallersTransaction transaction) {
        this.tables = tables;
        this.transaction = transaction;
    }

    /** That of the calling thread's transaction. */
    static CommitTime of(DurableTables tables, CallersTransaction transaction) {
        if (TransactionSynchronizationManager.getResource(tables) instanceof CommitTime bound) {
            return bound;
        }
        CommitTime created = new CommitTime(tables, transaction);
        TransactionSynchronizationManager.registerSynchronization(created);
        created.resume();
        return created;
    }

    void add(String key, String topic, Runnable committed) {
        keys.add(key);
        byTopic.put(topic, committed);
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
        for (int from = 0; from < keys.size(); from += KEYS_IN_A_STATEMENT) {
            List<String> part = keys.subList(from, Math.min(keys.size(), from + KEYS_IN_A_STATEMENT));
            int unused = transaction.runInside(jdbc -> {
                Dialect dialect = Dialect.of(jdbc);
                return dialect.updateInCallersTransaction(
                        jdbc,
                        new Sql("update " + dialect.byId(tables.log) + " set committed_at = ")
                                .add(dialect.statementTime())
                                .add(" where ")
                                .add(dialect.in("id", part)));
            });
        }
    }

    /** Later callbacks may publish, or begin another transaction. With JTA the last one may come on another thread. */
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
            byTopic.values().forEach(Runnable::run);
        }
    }
}
