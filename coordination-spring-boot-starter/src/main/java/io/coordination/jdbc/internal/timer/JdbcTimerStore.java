package io.coordination.jdbc.internal.timer;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.durable.internal.TimerTopics;
import io.coordination.jdbc.internal.connection.CachedRead;
import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Priority;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.message.DurableTables;
import io.coordination.jdbc.internal.message.OutboxWriter;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.transaction.CallersTransaction;
import io.coordination.jdbc.internal.transaction.Substitute;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.timer.internal.DueTime;
import io.coordination.timer.internal.StoredTimer;
import io.coordination.timer.internal.TimerName;
import io.coordination.timer.internal.TimerStore;
import io.coordination.work.internal.Headers;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.springframework.transaction.support.TransactionSynchronization;

/** Stores timers in a table with an index on their due times. */
public final class JdbcTimerStore implements TimerStore {

    private static final String REFUSAL = "Timers cannot be used: ";

    private final DurableTables tables;
    private final OutboxWriter outbox;
    private final TableSet timerTable;
    private final Database database;
    private final CallersTransaction transaction;
    private final TimerWriter writer;
    private final CachedRead<TableFormat> format;

    /** @param createTable creates the table if the application allows that */
    public JdbcTimerStore(DurableTables tables, OutboxWriter outbox, OwnConnections own, Runnable createTable) {
        this.tables = tables;
        this.outbox = outbox;
        this.timerTable = new TableSet(Feature.TIMER, outbox.table.name());
        this.database =
                new Database(own.share(Priority.CALLER, outbox.table.name()), DurableTables.TIMEOUT, timerTable);
        // A timer records the schema of its connection
        this.transaction = new CallersTransaction(own, timerTable, new Substitute(tables.location::isReachedBy, true));
        this.writer = new TimerWriter(tables, outbox, transaction);
        this.format = new CachedRead<>(() -> prepare(createTable));
    }

    @Override
    public void markInUse() {
        format.refresh();
    }

    private TableFormat prepare(Runnable createTable) {
        tables.findProblem().ifPresent(problem -> {
            throw new IllegalStateException("Timers need the tables of durable topics. " + problem);
        });
        if (!exists()) {
            createTable.run();
        }
        timerTable.require(database, REFUSAL);
        tables.inTransaction(Commit.DURABLE, statements -> {
            // An insert would wait for the instance that is firing
            if (!statements.hasRow(tables.timerMark.selectSql())) {
                statements.insertIfAbsent(new Sql(tables.insertCursor).add(tables.timerMark.valuesSql()));
            }
            return true;
        });
        return database.call(jdbc -> TableFormat.of(jdbc, tables.timer, ""));
    }

    @Override
    public void watchMark(Consumer<Boolean> listener) {
        tables.timerMark.listener = listener;
    }

    @Override
    public boolean exists() {
        return timerTable.exists(database);
    }

    @Override
    public void set(TimerName name, DueTime due, Body payload, Headers headers) {
        writer.set(name, format.get().replaceUnsupportedCharacters(name.id()), due, payload, headers);
    }

    @Override
    public boolean cancel(TimerName name) {
        return writer.cancel(name);
    }

    @Override
    public List<StoredTimer> find(List<TimerName> names) {
        if (names.isEmpty()) {
            return List.of();
        }
        List<String> ids =
                names.stream().map(name -> tables.id(name.topic(), name.id())).toList();
        BiFunction<Session, String, List<StoredTimer>> query = (jdbc, prefix) -> jdbc.dialect()
                .query(
                        jdbc,
                        selectSql(jdbc.dialect(), jdbc.dialect().tableReferenceById(prefix + tables.timer))
                                .add(jdbc.dialect().in("id", ids)),
                        JdbcTimerStore::mapTimer);
        Optional<List<StoredTimer>> inTransaction = transaction.isActive()
                ? transaction.runInside(
                        jdbc -> tables.location.findPrefix(jdbc).map(prefix -> query.apply(jdbc, prefix)))
                : Optional.empty();
        return inTransaction.orElseGet(() -> database.call(Purpose.READ, jdbc -> query.apply(jdbc, "")));
    }

    @Override
    public void afterTransaction(long time, LongConsumer listener) {
        ThreadTransaction open = transaction.find();
        if (open == null) {
            listener.accept(time);
            return;
        }
        AtomicLong smallest = open.attribute(this, unused -> {
            AtomicLong created = new AtomicLong(NONE);
            open.register(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    listener.accept(created.get());
                }
            });
            return created;
        });
        smallest.accumulateAndGet(time, Math::min);
    }

    @Override
    public DueTimes readDueTimes(long from) {
        return database.query(
                        Purpose.READ,
                        dialect -> new Sql("select " + dialect.now() + ", ")
                                .add(firstDueTimeSql(dialect, new Sql(">= ?", from)))
                                .add(", ")
                                .add(firstDueTimeSql(dialect, new Sql("> (select " + dialect.now() + ")"))),
                        // A timer may have become due between the two readings of the clock
                        (row, index) -> new DueTimes(
                                row.getLong(1), row.getLong(2), row.getLong(row.getLong(2) > row.getLong(1) ? 2 : 3)))
                .get(0);
    }

    /** Without the horizon, the search would pass the dead rows of all timers that have been cancelled. */
    private Sql firstDueTimeSql(Dialect dialect, Sql bound) {
        return new Sql(
                        "coalesce((select due_at from " + byDueTime(dialect) + " where scope_id = ? and due_at ",
                        tables.scope)
                .add(bound)
                .add(" and due_at < (select " + dialect.now() + " + " + HORIZON_MICROS + ")")
                .add(" order by scope_id, due_at" + dialect.limit(1) + "), " + NONE + ")");
    }

    @Override
    public List<TimerTopics.FiredMessage> fire(ProcessId sender, long from, Predicate<String> needsBroadcast) {
        return new TimerFiring(tables, outbox).fire(sender, from, needsBroadcast);
    }

    @Override
    public List<StoredTimer> list(int maximum) {
        return database.query(
                Purpose.READ,
                dialect -> selectSql(dialect, byDueTime(dialect))
                        .add("scope_id = ? order by scope_id, due_at, stamp" + dialect.limit(maximum), tables.scope),
                JdbcTimerStore::mapTimer);
    }

    @Override
    public List<StoredTimer> listAfter(StoredTimer last, int maximum) {
        long dueAt = TimeUnit.SECONDS.toMicros(last.dueAt().getEpochSecond())
                + last.dueAt().getLong(ChronoField.MICRO_OF_SECOND);
        String stamp = last.handle().substring(last.handle().length() / 2);
        return database.query(
                Purpose.READ,
                dialect -> selectSql(dialect, byDueTime(dialect))
                        .add(
                                "scope_id = ? and due_at >= ? and (due_at > ? or stamp > ?)",
                                tables.scope,
                                dueAt,
                                dueAt,
                                stamp)
                        .add(" order by scope_id, due_at, stamp" + dialect.limit(maximum)),
                JdbcTimerStore::mapTimer);
    }

    private String byDueTime(Dialect dialect) {
        return dialect.tableReferenceBy(tables.timer, "scope_id");
    }

    private static Sql selectSql(Dialect dialect, String table) {
        return new Sql("select concat(id, stamp), topic, timer_id, due_at, due_at - " + dialect.now()
                + ", payload, headers from " + table + " where ");
    }

    private static StoredTimer mapTimer(ResultSet row, int index) throws SQLException {
        return new StoredTimer(
                row.getString(1),
                row.getString(2),
                row.getString(3),
                Instant.EPOCH.plus(row.getLong(4), ChronoUnit.MICROS),
                Duration.of(row.getLong(5), ChronoUnit.MICROS),
                OutboxWriter.decode(row.getString(6)),
                Headers.fromBase64(row.getString(7)));
    }

    /** Uses the application's pool, because counting millions of rows would delay the firing. */
    @Override
    public long count() {
        Sql count = new Sql("select count(*) from " + tables.timer + " where scope_id = ?", tables.scope);
        return tables.runInBulkTransaction(statements -> statements.query(count, DurableTables::mapLong))
                .get(0);
    }

    @Override
    public boolean makeDue(String handle) {
        return change(
                handle,
                dialect -> new Sql(
                        "update " + tables.timer + " set stamp = ?, due_at = least(due_at, " + dialect.now() + ")",
                        writer.newStamp()));
    }

    @Override
    public boolean delete(String handle) {
        return change(handle, dialect -> new Sql("delete from " + tables.timer));
    }

    private boolean change(String handle, Function<Dialect, Sql> statement) {
        int half = handle.length() / 2;
        Sql condition = new Sql(" where id = ? and stamp = ?", handle.substring(0, half), handle.substring(half));
        AtomicInteger changed = tables.inReadCommittedTransaction(statements ->
                statements.count(statement.apply(statements.dialect).add(condition)));
        return changed.get() == 1;
    }

    @Override
    public void advance(Duration duration) {
        tables.runInBulkTransaction(statements -> statements.count(new Sql(
                "update " + tables.timer + " set due_at = greatest(due_at - ?, 0) where scope_id = ?",
                Sql.toMicros(duration),
                tables.scope)));
    }
}
