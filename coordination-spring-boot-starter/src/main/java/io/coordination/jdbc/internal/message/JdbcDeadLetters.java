package io.coordination.jdbc.internal.message;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.durable.DeadLetterStore;
import io.coordination.durable.DeadLetterStore.Filter;
import io.coordination.durable.ListenerName;
import io.coordination.durable.LogEntry;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.work.internal.Headers;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Stores the dead letters of durable topics in a table. */
public final class JdbcDeadLetters implements DeadLetterStore {

    private static final String COLUMNS =
            "id, topic, listener, node, sender, message_number, payload, attempts, error, failed_at";

    private final DurableTables tables;

    /**
     * The SQL fragment that selects this cluster's dead letters that are not being redelivered. The databases would
     * turn {@code not exists} into a join that may scan the log.
     */
    private final String fromClause;

    public JdbcDeadLetters(DurableTables tables) {
        this.tables = tables;
        this.fromClause = " from " + tables.deadLetter + " d where scope_id = ? and (select 1 from " + tables.log
                + " l where l.id = concat('" + DurableTables.REDELIVERY_PREFIX + "', d.id)) is null";
    }

    @Override
    public void put(StoredDeadLetter letter) {
        tables.inTransaction(Commit.DURABLE, statements -> {
            if (!statements.hasRow(new Sql("select 1 from " + tables.deadLetter + " where id = ?", letter.id()))) {
                insert(statements, letter);
            }
            return true;
        });
    }

    @Override
    public boolean replaceDelivery(long position, StoredDeadLetter letter) {
        return deleteAndThen(
                tables.deleteDeliverySql("", listenerOf(letter), position), statements -> insert(statements, letter));
    }

    @Override
    public boolean replaceDelivery(LogEntry entry, StoredDeadLetter letter) {
        return deleteAndThen(
                tables.deleteDeliverySql("", listenerOf(letter), entry), statements -> insert(statements, letter));
    }

    private static ListenerName listenerOf(StoredDeadLetter letter) {
        return new ListenerName(letter.topic(), letter.listener());
    }

    private boolean deleteAndThen(Sql delete, Consumer<Statements> action) {
        return tables.inTransaction(Commit.DURABLE, statements -> {
            AtomicInteger deleted = statements.count(delete);
            statements.send();
            if (deleted.get() == 1) {
                action.accept(statements);
            }
            return deleted.get() == 1;
        });
    }

    private void insert(Statements statements, StoredDeadLetter letter) {
        statements.execute(new Sql(
                "insert into " + tables.deadLetter + " (scope_id, " + COLUMNS
                        + ", headers) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                tables.scope,
                letter.id(),
                letter.topic(),
                letter.listener(),
                letter.node(),
                letter.message().sender().toString(),
                letter.message().number(),
                OutboxWriter.encode(letter.payload()),
                letter.attempts(),
                sanitize(statements, letter.error()),
                ChronoUnit.MICROS.between(Instant.EPOCH, letter.failedAt()),
                Headers.of(letter.headers()).toBase64()));
    }

    /**
     * Sanitizes the error text so that it cannot make the insert fail. PostgreSQL rejects NUL characters, and the table
     * may use a limited character set.
     */
    private String sanitize(Statements statements, String error) {
        return TableFormat.of(statements.flush(), tables.deadLetter, "")
                .replaceUnsupportedCharacters(error.replace('\0', ' '));
    }

    @Override
    public List<StoredDeadLetter> find(Filter filter, int maximum) {
        Sql sql = selectSql();
        if (filter.id() != null) {
            sql.add(" and id = ?", filter.id().replace('\0', ' '));
        }
        if (filter.listener() != null) {
            sql.add(" and listener = ?", filter.listener().replace('\0', ' '));
        }
        if (filter.message() != null) {
            sql.add(
                    " and sender = ? and message_number = ?",
                    filter.message().sender().toString(),
                    filter.message().number());
        }
        sql.add(filter.id() != null ? "" : " order by scope_id, failed_at");
        return query(sql, maximum);
    }

    @Override
    public List<StoredDeadLetter> listAfter(@Nullable StoredDeadLetter last, int maximum) {
        Sql sql = selectSql();
        if (last != null) {
            long failedAt = ChronoUnit.MICROS.between(Instant.EPOCH, last.failedAt());
            sql.add(" and failed_at >= ? and (failed_at > ? or id > ?)", failedAt, failedAt, last.id());
        }
        return query(sql.add(" order by scope_id, failed_at, id"), maximum);
    }

    private Sql selectSql() {
        return new Sql("select " + COLUMNS + ", headers" + fromClause, tables.scope);
    }

    private List<StoredDeadLetter> query(Sql sql, int maximum) {
        return tables.runWithoutTransaction(statements -> statements.query(
                new Sql("").add(sql).add(statements.dialect.limit("?"), maximum), JdbcDeadLetters::mapDeadLetter));
    }

    private static StoredDeadLetter mapDeadLetter(ResultSet row, int index) throws SQLException {
        return new StoredDeadLetter(
                row.getString(1),
                row.getString(2),
                row.getString(3),
                row.getString(4),
                new MessageId(ProcessId.parse(row.getString(5)), row.getLong(6)),
                OutboxWriter.decode(row.getString(7)),
                row.getInt(8),
                row.getString(9),
                Instant.EPOCH.plus(row.getLong(10), ChronoUnit.MICROS),
                Headers.fromBase64(row.getString(11)));
    }

    @Override
    public Map<ListenerName, Long> counts() {
        Sql sql = new Sql("select topic, listener, count(*)" + fromClause + " group by topic, listener", tables.scope);
        List<Map.Entry<ListenerName, Long>> counts = tables.runWithoutTransaction(statements -> statements.query(
                sql, (row, index) -> Map.entry(new ListenerName(row.getString(1), row.getString(2)), row.getLong(3))));
        return counts.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public @Nullable String copyToLog(StoredDeadLetter letter, String node) {
        String key = DurableTables.REDELIVERY_PREFIX + letter.id();
        boolean isNew = tables.inTransaction(Commit.DURABLE, statements -> {
            boolean isMissing = !statements.hasRow(new Sql("select 1 from " + tables.log + " where id = ?", key));
            if (isMissing) {
                addToLog(statements, letter, node);
            }
            return isMissing;
        });
        return isNew ? key : null;
    }

    @Override
    public @Nullable String moveToLog(StoredDeadLetter letter) {
        return deleteAndThen(deleteStatement(letter.id()), statements -> addToLog(statements, letter, ""))
                ? DurableTables.REDELIVERY_PREFIX + letter.id()
                : null;
    }

    private void addToLog(Statements statements, StoredDeadLetter letter, String node) {
        statements.execute(tables.appendSql(
                statements.dialect,
                tables.log,
                letter.topic(),
                new LogEntry(
                        DurableTables.REDELIVERY_PREFIX + letter.id(),
                        0,
                        letter.message(),
                        letter.payload(),
                        new LogEntry.Redelivery(letter.id(), letter.listener(), node),
                        Headers.of(letter.headers()))));
    }

    @Override
    public boolean delete(String id) {
        return tables.inTransaction(Commit.DURABLE, statements -> statements.count(deleteStatement(id)))
                        .get()
                == 1;
    }

    private Sql deleteStatement(String id) {
        return new Sql("delete from " + tables.deadLetter + " where id = ?", id);
    }
}
