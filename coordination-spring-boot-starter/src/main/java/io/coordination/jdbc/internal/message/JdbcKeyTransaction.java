package io.coordination.jdbc.internal.message;

import io.coordination.durable.KeyTransaction;
import io.coordination.durable.KeyTransaction.KeyRow;
import io.coordination.durable.KeyTransaction.StoredKeys;
import io.coordination.durable.ListenerName;
import io.coordination.durable.LogEntry;
import io.coordination.durable.internal.Gap;
import io.coordination.durable.internal.Scan;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A transaction on the message keys of one listener. It locks the row of the listener's cursor, and writes other rows
 * only by id.
 */
final class JdbcKeyTransaction implements KeyTransaction {

    /** The number of crashes follows the owner, because the table has no column for it. */
    private static final Pattern OWNER_WITH_CRASHES = Pattern.compile("(.*) \\+(\\d+)");

    private final DurableTables tables;
    private final Statements statements;
    private final Dialect dialect;
    private final ListenerName listener;
    private final String listenerId;

    /** The keys whose rows were found. */
    private final Set<String> existingKeys = new HashSet<>();

    JdbcKeyTransaction(DurableTables tables, Statements statements, ListenerName listener) {
        this.tables = tables;
        this.statements = statements;
        this.dialect = statements.dialect;
        this.listener = listener;
        this.listenerId = tables.id(listener, "");
    }

    @Override
    public Snapshot begin(List<String> keys, int maxEarliestKeys, int maxMessages) {
        return begin(keys, maxEarliestKeys, maxMessages, Scan.NONE);
    }

    @Override
    public Snapshot begin(List<String> keys, int maxEarliestKeys, int maxMessages, Scan scan) {
        List<Long> cursor = tables.lockCursor(statements, listenerId);
        List<Long> now = statements.query(new Sql("select ").add(dialect.statementTime()), DurableTables::mapLong);
        List<KeyRow> requestedRows = keys.isEmpty() ? List.of() : queryKeyRows(dialect.in("k.id", keys));
        List<KeyRow> earliestRows = queryKeyRows(new Sql("k.listener_id = ?", listenerId)
                .add(tables.floors.fromTime(dialect, "k.due_at", new Sql("?", listenerId)))
                .add(" order by k.listener_id, k.due_at" + dialect.limit("?"), maxEarliestKeys));
        // If statements are sent one at a time instead of pipelined, the cursor has already been read
        Sql after = cursor.isEmpty()
                ? new Sql("(select log_position from " + tables.cursor + " where id = ?)", listenerId)
                : new Sql("?", cursor.get(0));
        List<LogEntry> following = maxMessages == 0
                ? List.of()
                : statements.query(
                        JdbcTopicLog.readSql(dialect, tables, listener.topic(), skip(after, scan), maxMessages),
                        DurableTables::mapLogEntry);
        // Read second, when it is certain that these messages have their positions
        List<String> wantedKeys = scan.keysAfter(cursor.isEmpty() ? 0 : cursor.get(0));
        List<LogEntry> wanted = maxMessages == 0 || wantedKeys.isEmpty()
                ? List.of()
                : statements.query(readByKeysSql(wantedKeys, after, maxMessages), DurableTables::mapLogEntry);
        statements.send();
        if (cursor.isEmpty()) {
            throw new IllegalStateException("The listener \"" + listener.name() + "\" is not registered.");
        }
        Stream.concat(requestedRows.stream(), earliestRows.stream()).forEach(row -> existingKeys.add(row.key()));
        long first = following.isEmpty() ? 0 : following.getFirst().position();
        Stream<LogEntry> page =
                Stream.concat(wanted.stream().filter(entry -> entry.position() < first), following.stream());
        return new Snapshot(
                now.get(0), requestedRows, earliestRows, page.limit(maxMessages).toList());
    }

    private Sql readByKeysSql(List<String> keys, Sql after, int maximum) {
        return new Sql("select " + DurableTables.ENTRY_COLUMNS + " from " + tables.log + " l where l.log_position > ")
                .add(after)
                .add(" and ")
                .add(dialect.in("l.id", keys))
                .add(" order by l.log_position" + dialect.limit("?"), maximum);
    }

    /** Returns the position before the last message of the scan if the scan holds, and otherwise the cursor. */
    private Sql skip(Sql cursor, Scan scan) {
        Gap end = scan.tail();
        // MariaDB uses no index for a bound that has nested queries
        return end.lastKey() == null
                ? cursor
                : new Sql(
                        "(select coalesce(e.log_position - 1, c.log_position) from " + tables.cursor + " c left join "
                                + tables.log + " e on e.id = ? and e.log_position = ?"
                                + " and c.log_position between ? and e.log_position - 1 where c.id = ?)",
                        end.lastKey(),
                        end.to(),
                        scan.from(),
                        listenerId);
    }

    private List<KeyRow> queryKeyRows(Sql condition) {
        Sql sql = new Sql("select k.id, k.owner, k.due_at, k.failed_position, k.attempts, (select d.log_position from "
                        + tables.delivery + " d where d.key_id = " + dialect.asAscii("k.id"))
                .add(fromFirstDelivery("d.log_position"))
                .add(" order by d.key_id, d.log_position" + dialect.limit(1) + ") from " + tables.key + " k where ")
                .add(condition);
        return statements.query(sql, JdbcKeyTransaction::mapKeyRow);
    }

    private Sql fromFirstDelivery(String column) {
        return tables.floors.fromPosition(dialect, column, new Sql("?", listenerId));
    }

    private static KeyRow mapKeyRow(ResultSet row, int index) throws SQLException {
        Matcher owner = OWNER_WITH_CRASHES.matcher(row.getString(2));
        boolean hasCrashes = owner.matches();
        return new KeyRow(
                row.getString(1),
                hasCrashes ? owner.group(1) : row.getString(2),
                row.getLong(3),
                row.getLong(4),
                row.getInt(5),
                row.getLong(6),
                hasCrashes ? Integer.parseInt(owner.group(2)) : 0);
    }

    private static String formatOwner(KeyRow row) {
        return row.crashes() == 0 ? row.owner() : row.owner() + " +" + row.crashes();
    }

    @Override
    public StoredKeys read(List<String> requested, List<String> claimed, int deliveriesPerKey) {
        List<String> existing = requested.isEmpty()
                ? List.of()
                : statements.query(
                        new Sql("select id from " + tables.key + " where ").add(dialect.in("id", requested)),
                        DurableTables::mapString);
        List<Map.Entry<String, LogEntry>> messages = claimed.isEmpty()
                ? List.of()
                : statements.query(
                        firstDeliveriesQuery(claimed, deliveriesPerKey),
                        (row, index) -> Map.entry(row.getString(9), DurableTables.mapLogEntry(row, index)));
        statements.send();
        existingKeys.addAll(existing);
        return new StoredKeys(
                Set.copyOf(existing),
                messages.stream()
                        .sorted(Comparator.comparingLong(
                                entry -> entry.getValue().position()))
                        .collect(Collectors.groupingBy(
                                Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList()))));
    }

    private Sql firstDeliveriesQuery(List<String> keys, int maximum) {
        Sql deliveries = dialect.unionForEach(
                keys,
                key -> new Sql("select key_id, log_position from " + tables.delivery + " where key_id = ")
                        .add(key)
                        .add(fromFirstDelivery("log_position"))
                        .add(" order by key_id, log_position" + dialect.limit("?"), maximum));
        return new Sql("select " + DurableTables.ENTRY_COLUMNS + ", d.key_id from (")
                .add(deliveries)
                .add(") d ")
                .add(dialect.indexedJoin(
                        tables.log,
                        "l",
                        new Sql(
                                "l.topic_id = ? and l.log_position = d.log_position",
                                tables.topicId(listener.topic()))));
    }

    @Override
    public void write(long cursor, Map<Long, String> deliveries, List<KeyRow> rowsToWrite, List<String> delete) {
        if (cursor > 0) {
            statements.execute(
                    new Sql("update " + tables.cursor + " set log_position = ? where id = ?", cursor, listenerId));
        }
        insert(
                tables.delivery + " (listener_id, log_position, key_id)",
                deliveries.entrySet().stream()
                        .map(entry -> List.<Object>of(listenerId, entry.getKey(), entry.getValue()))
                        .toList());
        // Deleting a missing row would lock a gap on MariaDB and MySQL
        List<String> replaced = Stream.concat(rowsToWrite.stream().map(KeyRow::key), delete.stream())
                .filter(existingKeys::contains)
                .toList();
        if (!replaced.isEmpty()) {
            statements.execute(dialect.deleteByIds(tables.key, replaced));
        }
        insert(
                tables.key + " (id, listener_id, owner, due_at, failed_position, attempts)",
                rowsToWrite.stream()
                        .map(row -> List.<Object>of(
                                row.key(), listenerId, formatOwner(row), row.dueAt(), row.failedPosition(), (long)
                                        row.attempts()))
                        .toList());
    }

    private void insert(String tableAndColumns, List<List<Object>> rows) {
        if (!rows.isEmpty()) {
            statements.execute(new Sql("insert into " + tableAndColumns + " ").add(dialect.insertRows(rows)));
        }
    }
}
