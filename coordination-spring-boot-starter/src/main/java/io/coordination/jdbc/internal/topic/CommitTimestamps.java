package io.coordination.jdbc.internal.topic;

import io.coordination.jdbc.internal.connection.CallersTransaction;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.sql.Sql;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Stamps the messages of a transaction with the commit time, just before the commit. As a result, a transaction that
 * publishes first but commits last appears last in the log.
 */
final class CommitTimestamps implements TransactionSynchronization {

    private static final int MAX_KEYS_PER_STATEMENT = 1_024;

    private final String log;
    private final CallersTransaction statements;
    private final ThreadTransaction transaction;
    private final List<String> unstampedKeys = new ArrayList<>();
    private final Map<String, Runnable> callbacksByTopic = new HashMap<>();

    private CommitTimestamps(String log, CallersTransaction statements, ThreadTransaction transaction) {
        this.log = log;
        this.statements = statements;
        this.transaction = transaction;
    }

    /** Returns the timestamps of the calling thread's transaction, which must be open, for the log that has this name on its connection. */
    static CommitTimestamps of(String log, CallersTransaction statements) {
        return statements.require().attribute(List.of(statements, log), transaction -> {
            CommitTimestamps created = new CommitTimestamps(log, statements, transaction);
            transaction.register(created);
            return created;
        });
    }

    void add(String key, String topic, Runnable onCommit) {
        unstampedKeys.add(key);
        callbacksByTopic.put(topic, onCommit);
        // The update shows whether the rows are still there, so the check usually needs no statement of its own
        transaction.watch(() -> stamp() || isStored(key));
        if (unstampedKeys.size() == 1) {
            transaction.beforeCommit(this::stamp);
        }
    }

    /** Returns whether all messages were found. */
    private boolean stamp() {
        List<String> keys = List.copyOf(unstampedKeys);
        unstampedKeys.clear();
        int stamped = 0;
        for (int from = 0; from < keys.size(); from += MAX_KEYS_PER_STATEMENT) {
            List<String> batch = keys.subList(from, Math.min(keys.size(), from + MAX_KEYS_PER_STATEMENT));
            stamped += statements.runInside(jdbc -> {
                Dialect dialect = jdbc.dialect();
                return dialect.updateInCallersTransaction(
                        jdbc,
                        new Sql("update " + dialect.tableReferenceById(log) + " set committed_at = ")
                                .add(dialect.statementTime())
                                .add(" where ")
                                .add(dialect.in("id", batch)));
            });
        }
        return stamped == keys.size();
    }

    private boolean isStored(String key) {
        return !statements
                .runInside(jdbc -> jdbc.queryForList("select id from " + log + " where id = ?", key))
                .isEmpty();
    }

    @Override
    public void afterCompletion(int status) {
        if (status != STATUS_ROLLED_BACK) {
            callbacksByTopic.values().forEach(Runnable::run);
        }
    }
}
