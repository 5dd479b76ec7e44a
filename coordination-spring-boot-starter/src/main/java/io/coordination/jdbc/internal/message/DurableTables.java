package io.coordination.jdbc.internal.message;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.durable.Cursor;
import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.ListenerName;
import io.coordination.durable.LogEntry;
import io.coordination.durable.LogEntry.Redelivery;
import io.coordination.jdbc.OutboxTable;
import io.coordination.jdbc.internal.connection.Connections;
import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.jdbc.internal.schema.TableLocation;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.work.internal.Headers;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.util.StringUtils;

/**
 * The names, ids and connections of the tables for durable topics. Ids are digests that include the application and the
 * cluster. As a result, each index starts with a different column, and the query planner cannot choose the wrong index.
 */
public final class DurableTables {

    /** The prefix of a redelivery's id in the log. It is followed by the id of the dead letter. */
    static final String REDELIVERY_PREFIX = "again:";

    static final String LOG_COLUMNS =
            "id, topic_id, log_position, committed_at, sender, message_number, payload, headers";

    /** The columns that {@link #mapLogEntry} reads, of the log with the alias {@code l}. */
    static final String ENTRY_COLUMNS =
            "l.log_position, l.sender, l.message_number, l.payload, l.id, l.listener, l.node, l.headers";

    public static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration BULK_TIMEOUT = Duration.ofMinutes(10);

    public final String log;
    public final String cursor;
    public final String delivery;
    public final String key;
    public final String deadLetter;
    public final String timer;
    public final String scope;

    /** The start of an insert of all columns of a cursor, up to its values. */
    public final String insertCursor;
    /** The scope of the cursors that are about pauses. */
    final String pauseScope;

    public final TableLocation location;
    final ScanFloors floors;
    public final TimerMark timerMark;

    /** The ids of topics and listeners, which each message needs. */
    private final ConcurrentLruCache<List<String>, String> cachedIds =
            new ConcurrentLruCache<>(8_192, parts -> id(parts.toArray(String[]::new)));

    private final TableSet tables;
    private final Database database;
    private final Database urgentDatabase;
    private final Database bulkDatabase;

    /** The two sources of connections are for short statements. */
    public DurableTables(
            OutboxTable outbox, String cluster, OwnConnections own, Connections background, Connections urgent) {
        log = outbox.name() + "_log";
        cursor = outbox.name() + "_cursor";
        delivery = outbox.name() + "_delivery";
        key = outbox.name() + "_key";
        deadLetter = outbox.name() + "_dead_letter";
        timer = outbox.name() + "_timer";
        insertCursor = "insert into " + cursor + " (id, scope_id, kind, topic, listener, node, log_position, seen_at) ";
        floors = new ScanFloors(cursor);
        scope = scopeOf(outbox, cluster);
        pauseScope = id("", "pauses");
        timerMark = new TimerMark(cursor, id("", "timers"));
        tables = new TableSet(Feature.TOPICS, outbox.name());
        database = new Database(background, TIMEOUT, tables);
        urgentDatabase = new Database(urgent, TIMEOUT, tables);
        bulkDatabase = tables.in(own.dataSource(), BULK_TIMEOUT);
        location = new TableLocation(own, tables, log);
    }

    public static String scopeOf(OutboxTable outbox, String cluster) {
        return TableFormat.digest(List.of(outbox.application(), cluster)).substring(0, 32);
    }

    public String id(String... parts) {
        return TableFormat.digest(
                        Stream.concat(Stream.of(scope), Stream.of(parts)).toList())
                .substring(0, 32);
    }

    /**
     * Returns the id of the topic, which is also the id of its head (the cursor row that holds the topic's latest
     * position).
     */
    String topicId(String topic) {
        return cachedIds.get(List.of(topic));
    }

    String startId(String topic) {
        return id(topic, "", "");
    }

    /**
     * Returns the id of a listener's cursor on one instance. An empty node id yields the id of the listener across all
     * instances.
     */
    String id(ListenerName listener, String node) {
        return cachedIds.get(List.of(listener.topic(), listener.name(), node));
    }

    String id(Cursor cursorKey) {
        return switch (cursorKey.kind()) {
            case HEAD -> topicId(cursorKey.topic());
            case PAUSE -> id(cursorKey.topic(), cursorKey.listener(), "", "", "", "");
            default -> id(cursorKey.topic(), cursorKey.listener(), cursorKey.node());
        };
    }

    /**
     * Returns the reason why the tables are unusable and the remedy, or empty if they are usable. Throws if the
     * database is unavailable.
     */
    public Optional<String> findProblem() {
        Optional<String> problem = tables.findProblem(database)
                .or(() -> new TableSet(Feature.OUTBOX, tables.name()).findProblem(database));
        if (problem.isPresent()) {
            return problem.map(StringUtils::capitalize);
        }
        location.prepare();
        return Optional.empty();
    }

    /** Runs statements in a transaction, which may be retried after a deadlock. */
    public <T> T inTransaction(Commit commit, Function<Statements, T> body) {
        return database.inOwnTransaction(dialect -> dialect.beginStatements(commit), body);
    }

    /** Runs a durable transaction that does not queue behind the work of listeners. */
    <T> T inUrgentTransaction(Function<Statements, T> body) {
        return urgentDatabase.inOwnTransaction(dialect -> dialect.beginStatements(Commit.DURABLE), body);
    }

    /** Runs a short, durable transaction whose locking reads lock no gaps on MariaDB and MySQL. */
    public <T> T inReadCommittedTransaction(Function<Statements, T> body) {
        return database.inOwnTransaction(dialect -> dialect.beginWithoutGapLocks(Commit.DURABLE), body);
    }

    /** Runs a transaction that may change millions of rows. */
    public <T> T runInBulkTransaction(Function<Statements, T> body) {
        return bulkDatabase.inOwnTransaction(Dialect::beginBulkStatements, body);
    }

    /** Runs statements that do not need a shared transaction. */
    <T> T runWithoutTransaction(Function<Statements, T> body) {
        return database.pipeline(Purpose.OTHER, Commit.MAY_BE_LOST, body);
    }

    /** Reads the position of a cursor, and locks its row. */
    List<Long> lockCursor(Statements statements, String id) {
        return statements.query(
                new Sql("select log_position from " + cursor + " where id = ?" + statements.dialect.forUpdate(), id),
                DurableTables::mapLong);
    }

    /** Runs a durable transaction that locks the head or start row of a topic. Creates both rows if they are missing. */
    <T> T runWithTopicLock(String topic, String id, Function<Statements, T> body) {
        return runWithTopicLock(topic, id, locked -> inTransaction(Commit.DURABLE, locked), body);
    }

    <T> T runWithTopicLock(
            String topic,
            String id,
            Function<Function<Statements, Optional<T>>, Optional<T>> inTransaction,
            Function<Statements, T> body) {
        // Lock first: on MariaDB and MySQL, an earlier read would hide the writes of the previous lock holder
        Function<Statements, Optional<T>> lockAndRun = statements -> {
            List<Long> row = lockCursor(statements, id);
            statements.send();
            return row.isEmpty() ? Optional.empty() : Optional.of(body.apply(statements));
        };
        return inTransaction
                .apply(lockAndRun)
                .or(() -> {
                    createTopic(topic);
                    return inTransaction.apply(lockAndRun);
                })
                .orElseThrow();
    }

    /** Two instances may create a topic concurrently. */
    private void createTopic(String topic) {
        inTransaction(Commit.DURABLE, statements -> {
            if (!statements.hasRow(new Sql("select 1 from " + cursor + " where id = ?", topicId(topic)))) {
                for (Kind kind : List.of(Kind.HEAD, Kind.START)) {
                    statements.execute(new Sql(
                            insertCursor + "values (?, ?, ?, ?, '', '', 0, " + statements.dialect.now() + ")"
                                    + statements.dialect.ignoreDuplicateClause(),
                            kind == Kind.HEAD ? topicId(topic) : startId(topic),
                            scope,
                            kind.name(),
                            topic));
                }
            }
            return true;
        });
    }

    /**
     * Returns a statement that adds an entry to the log, without assigning it a position.
     *
     * @param table the name of the log on the statement's connection
     */
    Sql appendSql(Dialect dialect, String table, String topic, LogEntry entry) {
        Redelivery redelivery = entry.redelivery();
        Sql values = new Sql("?, ?, 0, ", entry.key(), topicId(topic))
                .add(dialect.statementTime())
                .add(
                        ", ?, ?, ?, ?",
                        entry.id().sender().toString(),
                        entry.id().number(),
                        OutboxWriter.encode(entry.payload()),
                        entry.headers().toBase64());
        String columns = redelivery == null ? LOG_COLUMNS : LOG_COLUMNS + ", listener, node";
        return new Sql("insert into " + table + " (" + columns + ") values (")
                .add(redelivery == null ? values : values.add(", ?, ?", redelivery.listener(), redelivery.node()))
                .add(")");
    }

    /** @param prefix the schema of the tables and a dot, if the statement's connection needs it */
    Sql deleteDeliverySql(String prefix, ListenerName listener, long position) {
        return new Sql(
                "delete from " + prefix + delivery + " where listener_id = ? and log_position = ?",
                id(listener, ""),
                position);
    }

    /**
     * Deletes nothing if the position belongs to another message, as it may after a failover or a switch. The log is read by id, because InnoDB would otherwise lock the gap in which new positions are assigned.
     */
    Sql deleteDeliverySql(String prefix, ListenerName listener, LogEntry entry) {
        return deleteDeliverySql(prefix, listener, entry.position())
                .add(
                        " and ? = (select l.log_position from " + prefix + log + " l where l.id = ?)",
                        entry.position(),
                        entry.key());
    }

    public static long mapLong(ResultSet row, int index) throws SQLException {
        return row.getLong(1);
    }

    public static String mapString(ResultSet row, int index) throws SQLException {
        return row.getString(1);
    }

    /** Reads {@link #ENTRY_COLUMNS}. */
    static LogEntry mapLogEntry(ResultSet row, int index) throws SQLException {
        String listener = row.getString(6);
        return new LogEntry(
                row.getString(5),
                row.getLong(1),
                new MessageId(ProcessId.parse(row.getString(2)), row.getLong(3)),
                OutboxWriter.decode(row.getString(4)),
                listener == null
                        ? null
                        : new Redelivery(
                                row.getString(5).substring(REDELIVERY_PREFIX.length()), listener, row.getString(7)),
                Headers.fromBase64(row.getString(8)));
    }
}
