package io.coordination.jdbc.internal.message;

import io.coordination.durable.Cursor;
import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.Cursors;
import io.coordination.durable.Cursors.Changes;
import io.coordination.durable.Cursors.Waiting;
import io.coordination.durable.ListenerName;
import io.coordination.durable.TopicProgress;
import io.coordination.durable.TopicProgress.PendingWork;
import io.coordination.durable.internal.Gap;
import io.coordination.durable.internal.UnsavedGap;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores the cursors of durable topics in a table. A change to a topic locks the row of its start cursor. */
public final class JdbcCursors implements Cursors {

    /**
     * A cursor with the state of its log and deliveries.
     *
     * @param lowestPosition 0 if a message has no position yet
     */
    private record CursorRow(
            Cursor cursor,
            long now,
            long lowestPosition,
            long firstSequencedPosition,
            PendingWork pending,
            boolean hasTimerMark) {}

    private final DurableTables tables;
    private final FloorKeeper floorKeeper;

    public JdbcCursors(DurableTables tables) {
        this.tables = tables;
        this.floorKeeper = new FloorKeeper(tables, System::nanoTime);
    }

    @Override
    public List<TopicProgress> queryProgress(String node, Collection<ListenerName> listeners) {
        List<String> ids = listeners.stream()
                .flatMap(listener -> Stream.of(tables.id(listener, node), tables.id(listener.topic(), "", node)))
                .distinct()
                .toList();
        record Result(Dialect dialect, List<CursorRow> rows) {}
        Result result = tables.runWithoutTransaction(statements -> {
            Dialect dialect = statements.dialect;
            if (!ids.isEmpty()) {
                statements.execute(new Sql("update " + dialect.tableReferenceById(tables.cursor) + " set seen_at = "
                                + dialect.now() + " where ")
                        .add(dialect.in("id", ids)));
            }
            return new Result(dialect, statements.query(selectCursors(dialect), JdbcCursors::mapCursorRow));
        });
        if (!node.isEmpty()) {
            tables.timerMark.listener.accept(result.rows().stream().anyMatch(CursorRow::hasTimerMark));
            floorKeeper.maintain(
                    result.dialect(),
                    result.rows().stream()
                            .map(CursorRow::cursor)
                            .filter(cursor -> cursor.kind() == Kind.HEAD || cursor.kind() == Kind.ONCE)
                            .mapToLong(Cursor::position)
                            .sum());
        }
        return groupByTopic(result.rows());
    }

    @Override
    public List<TopicProgress> queryProgress(List<String> topics) {
        return groupByTopic(tables.runWithoutTransaction(statements -> selectCursors(statements, topics)));
    }

    private List<CursorRow> selectCursors(Statements statements, List<String> topics) {
        return statements.queryNow(
                selectCursors(statements.dialect).add(" and ").add(statements.dialect.in("c.topic", topics)),
                JdbcCursors::mapCursorRow);
    }

    /** Builds a single statement, so that a listener's cursor and its deliveries are read from the same snapshot. */
    private Sql selectCursors(Dialect dialect) {
        ScanFloors floors = tables.floors;
        Sql id = new Sql("c.id");
        String selectPosition = "(select l.log_position from " + tables.log + " l where l.topic_id = c.id";
        return new Sql("select c.kind, c.topic, c.listener, c.node, c.log_position, c.seen_at, " + dialect.now() + ", ")
                .add(selectPosition + " and l.log_position = 0")
                .add(floors.fromTime(dialect, "l.committed_at", id))
                .add(" order by l.topic_id, l.log_position, l.committed_at" + dialect.limit(1) + "), ")
                .add(selectPosition + " and l.log_position > 0")
                .add(floors.fromPosition(dialect, "l.log_position", id))
                .add(" order by l.topic_id, l.log_position" + dialect.limit(1) + "), ")
                .add("(select d.log_position from " + tables.delivery + " d where d.listener_id = "
                        + dialect.asAscii("c.id"))
                .add(floors.fromPosition(dialect, "d.log_position", id))
                .add(" order by d.listener_id, d.log_position" + dialect.limit(1) + "), ")
                .add("(select k.due_at from " + tables.key + " k where k.listener_id = c.id")
                .add(floors.fromTime(dialect, "k.due_at", id))
                .add(" order by k.listener_id, k.due_at" + dialect.limit(1) + "), (")
                .add(tables.timerMark.selectSql())
                .add(") from " + tables.cursor + " c where c.scope_id in (?, ?)", tables.scope, tables.pauseScope);
    }

    private static CursorRow mapCursorRow(ResultSet row, int index) throws SQLException {
        Cursor cursor = new Cursor(
                Kind.valueOf(row.getString(1)),
                row.getString(2),
                row.getString(3),
                row.getString(4),
                row.getLong(5),
                row.getLong(6));
        return new CursorRow(
                cursor,
                row.getLong(7),
                longOrMaxValue(row, 8),
                longOrMaxValue(row, 9),
                new PendingWork(longOrMaxValue(row, 10), longOrMaxValue(row, 11)),
                row.getInt(12) == 1);
    }

    private static long longOrMaxValue(ResultSet row, int column) throws SQLException {
        long value = row.getLong(column);
        return row.wasNull() ? Long.MAX_VALUE : value;
    }

    private static List<TopicProgress> groupByTopic(List<CursorRow> rows) {
        return rows.stream().collect(Collectors.groupingBy(row -> row.cursor().topic())).entrySet().stream()
                .map(entry -> toProgress(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static TopicProgress toProgress(String topic, List<CursorRow> rows) {
        return new TopicProgress(
                topic,
                rows.get(0).now(),
                rows.stream().map(CursorRow::cursor).toList(),
                rows.stream().anyMatch(row -> row.lowestPosition() == 0),
                rows.stream().mapToLong(CursorRow::firstSequencedPosition).min().orElseThrow(),
                rows.stream()
                        .filter(row -> row.cursor().isListener())
                        .collect(Collectors.toMap(row -> row.cursor().listener(), CursorRow::pending)));
    }

    @Override
    public Changes change(String topic, Function<TopicProgress, Changes> decision) {
        return tables.runWithTopicLock(topic, tables.startId(topic), statements -> {
            List<CursorRow> rows = selectCursors(statements, List.of(topic)).stream()
                    .filter(row -> row.cursor().topic().equals(topic))
                    .toList();
            Set<String> existingIds =
                    rows.stream().map(row -> tables.id(row.cursor())).collect(Collectors.toSet());
            Changes changes = decision.apply(toProgress(topic, rows));
            // Use the same order in which other statements lock these rows
            changes.put().stream()
                    .sorted(Comparator.comparing(tables::id))
                    .forEach(cursor -> statements.execute(
                            existingIds.contains(tables.id(cursor)) ? update(cursor) : insert(cursor)));
            if (!changes.delete().isEmpty()) {
                statements.execute(statements.dialect.deleteByIds(
                        tables.cursor, changes.delete().stream().map(tables::id).toList()));
            }
            return changes;
        });
    }

    private Sql update(Cursor cursor) {
        return new Sql(
                "update " + tables.cursor
                        + " set kind = ?, log_position = greatest(log_position, ?), seen_at = ? where id = ?",
                cursor.kind().name(),
                cursor.position(),
                cursor.seenAt(),
                tables.id(cursor));
    }

    private Sql insert(Cursor cursor) {
        return new Sql(
                tables.insertCursor + "values (?, ?, ?, ?, ?, ?, ?, ?)",
                tables.id(cursor),
                cursor.isAboutPauses() ? tables.pauseScope : tables.scope,
                cursor.kind().name(),
                cursor.topic(),
                cursor.listener(),
                cursor.node(),
                cursor.position(),
                cursor.seenAt());
    }

    @Override
    public void advance(ListenerName listener, String node, long position) {
        advance(List.of(new UnsavedGap(listener, node, new Gap(0, position, null))), position, new Sql(""));
    }

    @Override
    public void pass(List<UnsavedGap> gaps) {
        Gap end = gaps.getFirst().gap();
        String position = "(select l.log_position from " + tables.log + " l where l.id = ?)";
        advance(gaps, end.to(), new Sql(" and ? = " + position, end.to(), Objects.requireNonNull(end.lastKey())));
    }

    private void advance(List<UnsavedGap> gaps, long position, Sql condition) {
        Map<Long, List<UnsavedGap>> byStart = gaps.stream()
                .collect(Collectors.groupingBy(unsaved -> unsaved.gap().from()));
        tables.runWithoutTransaction(statements -> statements.count(new Sql(
                        "update " + statements.dialect.tableReferenceById(tables.cursor)
                                + " set log_position = ? where log_position < ? and ",
                        position,
                        position)
                .add(hasCursor(statements.dialect, gaps))
                .add(" and (")
                .addEach(
                        byStart.keySet(),
                        " or ",
                        from -> new Sql("log_position >= ? and ", from)
                                .add(hasCursor(statements.dialect, Objects.requireNonNull(byStart.get(from)))))
                .add(")")
                .add(condition)));
    }

    private Sql hasCursor(Dialect dialect, List<UnsavedGap> gaps) {
        Stream<String> ids = gaps.stream()
                .flatMap(gap -> Stream.of("", gap.node()).distinct().map(node -> tables.id(gap.listener(), node)));
        return dialect.in("id", ids.toList());
    }

    @Override
    public Waiting deliveries(Cursor listener, long position) {
        return queryWaiting(countDeliveries(listener), listener.topic(), position);
    }

    @Override
    public Waiting unsequenced(String topic) {
        return queryWaiting(countUnsequenced(topic), topic, 0);
    }

    /** Reads both cursors again, so that they belong to the same snapshot as the counts. */
    @Override
    public Waiting unhandled(TopicProgress progress, Cursor listener) {
        String topic = listener.topic();
        String position = "(select log_position from " + tables.cursor + " where id = ?)";
        Sql count = new Sql(
                        "coalesce(" + position + " - " + position + ", 0)", tables.topicId(topic), tables.id(listener))
                .add(" + ")
                .add(countDeliveries(listener))
                .add(" + ")
                .add(countUnsequenced(topic));
        return queryWaiting(count, topic, progress.firstUnhandledPosition(listener));
    }

    private Sql countDeliveries(Cursor listener) {
        return new Sql("(select count(*) from " + tables.delivery + " where listener_id = ?)", tables.id(listener));
    }

    private Sql countUnsequenced(String topic) {
        return new Sql(
                "(select count(*) from " + tables.log + " where topic_id = ? and log_position = 0)",
                tables.topicId(topic));
    }

    private Waiting queryWaiting(Sql count, String topic, long oldestPosition) {
        return tables.runWithoutTransaction(statements -> statements.query(
                        new Sql("select ")
                                .add(count)
                                .add(
                                        ", (select committed_at from " + tables.log
                                                + " where topic_id = ? and log_position = ? order by topic_id, log_position, committed_at"
                                                + statements.dialect.limit(1) + ")",
                                        tables.topicId(topic),
                                        oldestPosition),
                        (row, index) -> new Waiting(row.getLong(1), row.getLong(2))))
                .get(0);
    }
}
