package io.coordination.jdbc.internal.message;

import io.coordination.jdbc.internal.connection.CallersTransaction;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.transaction.DelayedWrite;
import io.coordination.jdbc.internal.transaction.LastStatements;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.util.function.SingletonSupplier;

/**
 * Writes the messages of one transaction to the log, if possible in one statement that is sent with the commit.
 *
 * <p>The log is in commit order: a transaction that publishes first but commits last appears last. So a message that
 * had to be written earlier gets a new timestamp just before the commit.
 */
final class TransactionMessages implements TransactionSynchronization, DelayedWrite.Write {

    private static final int MAX_MESSAGES_PER_INSERT = 512;

    private final MessageInserts inserts;
    private final Dialect dialect;
    private final @Nullable Function<List<Sql>, Sql> joinWithCommit;
    private final CallersTransaction statements;
    private final ThreadTransaction transaction;
    private final Map<String, Runnable> callbacksByTopic = new HashMap<>();

    private final List<NewMessage> unwritten = new ArrayList<>();
    private int unwrittenBytes;
    private @Nullable DelayedWrite delay;

    /** The rows that need a new timestamp. */
    private final List<WrittenRow> unstamped = new ArrayList<>();

    private boolean isWriteScheduled;

    /**
     * The failure of an insert whose messages {@code publish} had already accepted. The application may have caught it.
     */
    private @Nullable RuntimeException delayedFailure;

    /** @param address see {@link MessageDialect#insertOwnRows} */
    private record WrittenRow(String key, String address, AtomicBoolean isUndone) {}

    private TransactionMessages(MessageInserts inserts, Session jdbc, ThreadTransaction transaction) {
        this.inserts = inserts;
        this.dialect = jdbc.dialect();
        this.joinWithCommit = dialect.joinWithCommit(jdbc);
        this.statements = inserts.outbox().transaction;
        this.transaction = transaction;
    }

    /** Returns the messages of the calling thread's transaction, which must be open. */
    static TransactionMessages of(MessageInserts inserts, Session jdbc) {
        return inserts.outbox().transaction.require().attribute(inserts, transaction -> {
            TransactionMessages created = new TransactionMessages(inserts, jdbc, transaction);
            transaction.register(created);
            return created;
        });
    }

    void add(NewMessage message, Runnable onCommit) {
        unwritten.add(message);
        unwrittenBytes += message.bytes();
        callbacksByTopic.put(message.row().topic(), onCommit);
        TransactionConnection connection = transaction.connection();
        if (delay == null && connection != null && connection.isBoundTo(statements.dataSource())) {
            delay = DelayedWrite.tryBegin(connection, this);
        }
        if (delay == null
                || unwritten.size() == MAX_MESSAGES_PER_INSERT
                || unwrittenBytes >= MessageInserts.MAX_BYTES) {
            writeNow();
        }
        String key = message.row().key();
        transaction.watch(() -> isIntact(key));
        if (!isWriteScheduled) {
            isWriteScheduled = true;
            // The second step runs after the actions of other features, which have more need to be sent with the commit
            transaction.beforeCommit(() -> transaction.beforeCommit(this::writeLast));
        }
    }

    private void writeLast() {
        Supplier<List<Sql>> remaining = SingletonSupplier.of(this::takeRemainingStatements)::obtain;
        if (joinWithCommit == null
                || !transaction.commitWith(new LastStatements(remaining, joinWithCommit, this::runExplained))) {
            List<Sql> writes = remaining.get();
            runExplained(() -> statements.runInside(jdbc -> {
                Statements pipeline = new Statements(jdbc);
                writes.forEach(pipeline::execute);
                return pipeline.flush();
            }));
        }
    }

    private List<NewMessage> takeUnwritten() {
        if (delay != null) {
            delay.end();
            delay = null;
        }
        List<NewMessage> taken = List.copyOf(unwritten);
        unwritten.clear();
        unwrittenBytes = 0;
        return taken;
    }

    private void writeNow() {
        boolean wasDelayed = delay != null;
        List<NewMessage> messages = takeUnwritten();
        try {
            if (!messages.isEmpty()) {
                inserts.outbox().translateErrors(() -> statements.runInside(jdbc -> insert(jdbc, messages)));
            }
        } catch (RuntimeException failure) {
            delayedFailure = wasDelayed ? failure : delayedFailure;
            throw failure;
        }
    }

    @Override
    public void run(Connection connection) throws SQLException {
        List<NewMessage> messages = takeUnwritten();
        try {
            Database.runOn(connection, jdbc -> runExplained(() -> insert(jdbc, messages)));
        } catch (RuntimeException failure) {
            delayedFailure = failure;
            throw failure;
        }
    }

    @Override
    public void discard() {
        takeUnwritten().forEach(message -> message.isUndone().set(true));
    }

    /** Says what to do about a table that is missing or cannot be used, as {@code publish} does. */
    private void runExplained(Runnable write) {
        try {
            write.run();
        } catch (DataAccessException failure) {
            if (SqlErrors.isRejected(failure)) {
                inserts.outbox()
                        .translateErrors(() -> statements.runInside(jdbc -> {
                            throw failure;
                        }));
            }
            throw failure;
        }
    }

    private boolean insert(Session jdbc, List<NewMessage> messages) {
        List<String> keys =
                messages.stream().map(message -> message.row().key()).toList();
        List<String> addresses =
                MessageDialect.of(dialect).insertOwnRows(jdbc, inserts.insertIntoLog(dialect, messages), keys);
        for (int i = 0; i < keys.size(); i++) {
            unstamped.add(new WrittenRow(
                    keys.get(i), addresses.get(i), messages.get(i).isUndone()));
        }
        inserts.insertIntoOutbox(dialect, messages).ifPresent(insert -> jdbc.update(insert.text(), insert.values()));
        return true;
    }

    /** Whether the database has not rolled back the transaction since this message was published. */
    private boolean isIntact(String key) {
        if (unwritten.stream().anyMatch(message -> message.row().key().equals(key))) {
            return true;
        }
        writeNow();
        // The update shows whether the row is still there, so the check usually needs no statement of its own
        return updateTimestamps().contains(key)
                || statements.runInside(
                        jdbc -> !jdbc.queryForList("select id from " + inserts.log() + " where id = ?", key)
                                .isEmpty());
    }

    private List<Sql> takeRemainingStatements() {
        if (delayedFailure != null) {
            throw new IllegalStateException(
                    "The transaction is rolled back, because a durable message that it has published could not be stored.",
                    delayedFailure);
        }
        isWriteScheduled = false;
        List<NewMessage> messages = takeUnwritten();
        updateTimestamps();
        return messages.isEmpty() ? List.of() : inserts.insertAll(dialect, messages);
    }

    /**
     * Returns the keys of the updated rows. The application has undone the others, perhaps without Spring's knowledge.
     */
    private Set<String> updateTimestamps() {
        Set<String> updated = new HashSet<>();
        for (int from = 0; from < unstamped.size(); from += MAX_MESSAGES_PER_INSERT) {
            List<WrittenRow> rows = unstamped.subList(from, Math.min(unstamped.size(), from + MAX_MESSAGES_PER_INSERT));
            updated.addAll(statements.runInside(jdbc -> MessageDialect.of(dialect)
                    .updateOwnRows(
                            jdbc,
                            inserts.log(),
                            new Sql("committed_at = ").add(dialect.statementTime()),
                            rows.stream().map(WrittenRow::key).toList(),
                            rows.stream().map(WrittenRow::address).toList())));
        }
        unstamped.forEach(row -> row.isUndone().set(!updated.contains(row.key())));
        unstamped.clear();
        return updated;
    }

    @Override
    public void afterCompletion(int status) {
        discard();
        if (status != STATUS_ROLLED_BACK) {
            callbacksByTopic.values().forEach(Runnable::run);
        }
    }
}
