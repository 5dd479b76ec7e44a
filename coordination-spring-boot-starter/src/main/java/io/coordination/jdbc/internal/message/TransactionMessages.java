package io.coordination.jdbc.internal.message;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.transaction.CallersTransaction;
import io.coordination.jdbc.internal.transaction.LastStatements;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Writes the messages of one transaction to the log.
 *
 * <p>The log is in commit order: a transaction that publishes first but commits last appears last. So each message gets a
 * new timestamp just before the commit.
 */
final class TransactionMessages implements TransactionSynchronization {

    private static final int MAX_ROWS_PER_UPDATE = 512;

    private final MessageInserts inserts;
    private final CallersTransaction statements;
    private final ThreadTransaction transaction;
    private final Map<String, Runnable> callbacksByTopic = new HashMap<>();

    /** The rows that need a new timestamp. */
    private final List<WrittenRow> unstamped = new ArrayList<>();

    /** @param address see {@link MessageDialect#insertOwnRow} */
    private record WrittenRow(String key, String address, AtomicBoolean isUndone) {}

    private TransactionMessages(MessageInserts inserts, ThreadTransaction transaction) {
        this.inserts = inserts;
        this.statements = inserts.outbox().transaction;
        this.transaction = transaction;
    }

    /** Returns the messages of the calling thread's transaction, which must be open. */
    static TransactionMessages of(MessageInserts inserts) {
        return inserts.outbox().transaction.require().attribute(inserts, transaction -> {
            TransactionMessages created = new TransactionMessages(inserts, transaction);
            transaction.register(created);
            return created;
        });
    }

    void add(Session jdbc, NewMessage message, Runnable onCommit) {
        WrittenRow row = new WrittenRow(message.row().key(), insert(jdbc, message), message.isUndone());
        unstamped.add(row);
        if (unstamped.size() == 1) {
            // The second step runs after the actions of other features, which have more need to be sent with the commit
            transaction.beforeCommit(() -> transaction.beforeCommit(this::stampLast));
        }
        callbacksByTopic.put(message.row().topic(), onCommit);
        // The update shows whether the row is still there, so the marker needs no statement of its own
        transaction.watch(() -> {
            stampNow();
            return !row.isUndone().get();
        });
    }

    /** Returns the address of the row in the log. */
    private String insert(Session jdbc, NewMessage message) {
        Dialect dialect = jdbc.dialect();
        Statements pipeline = new Statements(jdbc);
        List<String> address = MessageDialect.of(dialect)
                .insertOwnRow(
                        pipeline,
                        inserts.insertIntoLog(dialect, List.of(message)),
                        message.row().key());
        try {
            inserts.insertIntoOutbox(dialect, List.of(message)).ifPresent(pipeline::execute);
        } catch (RuntimeException failure) {
            // The caller may catch the failure, and must not commit half of a message
            if (!dialect.abortsAfterFailure()) {
                transaction.beforeCommit(() -> {
                    throw new IllegalStateException(
                            "The transaction is rolled back, because a durable message that it has published could not be stored.",
                            failure);
                });
            }
            throw failure;
        }
        pipeline.send();
        return address.get(0);
    }

    private void stampLast() {
        LastStatements last = new LastStatements(this::stamp, statements::explain);
        if (!unstamped.isEmpty()
                && !statements.runInside(jdbc -> CallersTransaction.sendWithCommit(transaction, jdbc, last))) {
            stampNow();
        }
    }

    private void stampNow() {
        statements.runInside(jdbc -> {
            Statements pipeline = new Statements(jdbc);
            stamp(pipeline);
            return pipeline.flush();
        });
    }

    /** The application has undone the rows that the update misses, perhaps without Spring's knowledge. */
    private void stamp(Statements pipeline) {
        for (List<WrittenRow> rows : Sql.split(List.copyOf(unstamped), MAX_ROWS_PER_UPDATE)) {
            List<String> updated = MessageDialect.of(pipeline.dialect)
                    .updateOwnRows(
                            pipeline,
                            inserts.log(),
                            new Sql("committed_at = ").add(pipeline.dialect.statementTime()),
                            rows.stream().map(WrittenRow::key).toList(),
                            rows.stream().map(WrittenRow::address).toList());
            pipeline.whenSent(() -> {
                Set<String> keys = new HashSet<>(updated);
                rows.forEach(row -> row.isUndone().set(!keys.contains(row.key())));
            });
        }
        unstamped.clear();
    }

    @Override
    public void afterCompletion(int status) {
        transaction.withRealStatus(status, real -> {
            if (real != STATUS_ROLLED_BACK) {
                callbacksByTopic.values().forEach(Runnable::run);
            }
        });
    }
}
