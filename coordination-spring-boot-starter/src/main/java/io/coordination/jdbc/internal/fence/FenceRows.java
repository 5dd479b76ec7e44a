package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.FenceDialect;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.schema.RowSweep;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.jdbc.internal.sql.HighWaterMarkUpdate;
import io.coordination.jdbc.internal.sql.Sql;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.dao.DataAccessException;

/**
 * The rows of fenced locks. A row has the highest token of its resource. Each fenced commit raises its column
 * {@code used_at}, which shows a later holder whether its snapshot is too old, and when the row can be deleted.
 *
 * @param table qualified with its schema, so that it is found if a tenant changes the connection's schema
 * @param hasUsedAt false if the table has not been updated since release 0.3
 * @param writePrefix lets a statement change a row that is newer than the snapshot of its transaction
 */
public record FenceRows(String table, String catalog, TableFormat format, boolean hasUsedAt, String writePrefix) {

    public static final List<String> KEY_COLUMNS = List.of("lock_name", "lock_key");

    private static final int MAX_ROWS = 500;
    private static final long RETENTION_MILLIS = Duration.ofDays(1).toMillis();

    static FenceRows of(Session jdbc, FenceTable table) {

        return new FenceRows(
                table.name().contains(".") ? table.name() : jdbc.dialect().qualify(jdbc, table.name()),
                jdbc.catalogName(),
                TableFormat.of(jdbc, table.name(), table.application()),
                TableFormat.hasColumn(jdbc, table.name(), "used_at"),
                FenceDialect.of(jdbc.dialect()).writePrefix(jdbc));
    }

    public static List<String> key(Resource resource) {
        return List.of(resource.name(), resource.key());
    }

    String id(LeaseFence fence) {
        return format.id(key(fence.lease.resource()));
    }

    private HighWaterMarkUpdate toRow(Resource resource, long token) {
        return format.toUpdate(table, KEY_COLUMNS, key(resource), "token", token, "<=");
    }

    private String nowMillis() {
        return "(" + format.dialect().now() + " / 1000)";
    }

    private String usedAt() {
        return hasUsedAt ? "coalesce(used_at, 0)" : "token";
    }

    /** Returns parts that fit into one statement. */
    static List<List<LeaseFence>> split(List<LeaseFence> fences) {
        return IntStream.iterate(0, from -> from < fences.size(), from -> from + MAX_ROWS)
                .mapToObj(from -> fences.subList(from, Math.min(fences.size(), from + MAX_ROWS)))
                .toList();
    }

    /** Returns the rows as the caller's transaction sees them. */
    Function<LeaseFence, FenceRow> read(Session jdbc, List<LeaseFence> fences) {
        Statements statements = new Statements(jdbc);
        Map<String, FenceRow> rows = read(statements, fences, format.dialect()::usingIndexes);
        statements.send();
        return fence -> rows.getOrDefault(id(fence), FenceRow.MISSING);
    }

    /** Returns the rows by their ids, once the statements are sent. */
    private Map<String, FenceRow> read(
            Statements statements, List<LeaseFence> fences, Function<Sql, List<Sql>> withSettings) {
        Dialect dialect = format.dialect();
        Sql query = new Sql("select id, token, " + usedAt() + ", " + dialect.now() + " from " + table + " where ")
                .add(dialect.in("id", fences.stream().map(this::id).toList()));
        Map<String, FenceRow> rows = new HashMap<>();
        withSettings
                .apply(query)
                .forEach(sql -> statements.query(sql, (row, index) -> {
                    rows.put(
                            row.getString(1),
                            new FenceRow(row.getLong(2), row.getLong(3), row.getLong(4) / 1000 - row.getLong(3)));
                    return index;
                }));
        return rows;
    }

    /** Commits the tokens, except where a commit is in progress, and returns the rows. Each resource may occur once. */
    Map<String, FenceRow> raise(Session jdbc, List<LeaseFence> fences) {
        return changeOutside(jdbc, statements -> {
            statements.execute(raiseSql(fences.stream()
                    .map(fence -> raiseValues(fence.lease.resource(), fence.token(), fence.digest))
                    .toList()));
            return read(statements, fences, List::of);
        });
    }

    /** Fails if {@link #raise} would, and stores nothing. */
    void probeRaise(Session jdbc) {
        changeOutside(
                jdbc,
                statements ->
                        statements.count(raiseSql(List.of(raiseValues(Resource.named("probe"), 0, "0".repeat(64))))));
    }

    private List<Object> raiseValues(Resource resource, long token, String digest) {
        Object advisoryKey = FenceDialect.of(format.dialect()).advisoryKey(digest);
        return Stream.concat(toRow(resource, token).values().stream(), Stream.of(advisoryKey))
                .toList();
    }

    private static <T> T changeOutside(Session jdbc, Function<Statements, T> change) {
        return Statements.runInTransaction(
                jdbc, dialect -> FenceDialect.of(dialect).beginStatements(), change);
    }

    private Sql raiseSql(List<List<Object>> rows) {
        List<String> columns = toRow(Resource.named("any"), 0).columns();
        return FenceDialect.of(format.dialect())
                .raiseSql(table, columns, rows, nowMillis() + " - " + FenceRow.RAISE_AGE_MILLIS);
    }

    /**
     * Returns a statement that changes one row for each token that is still stored. A missing or lower token does not
     * count, so neither a sweep nor a crash of the database lets an old holder pass.
     */
    Sql checkSql(List<LeaseFence> fences) {
        Dialect dialect = format.dialect();
        return new Sql(updatePrefix() + commitAssignment() + " where ")
                .add(dialect.in("id", fences.stream().map(this::id).toList()))
                .add(" and token = case id ")
                .addEach(
                        fences,
                        " ",
                        fence -> new Sql("when ? then " + dialect.bigintParameter(), id(fence), fence.token()))
                .add(" end");
    }

    /** Raises {@code used_at} for a transaction that cannot. If the row is locked, another commit is doing the same. */
    void recordCommit(Session jdbc, List<LeaseFence> fences) {
        try {
            changeOutside(jdbc, statements -> statements.count(checkSql(fences)));
        } catch (DataAccessException failure) {
            if (!SqlErrors.isLockConflict(failure)) {
                throw failure;
            }
        }
    }

    private String updatePrefix() {
        return writePrefix + "update " + format.dialect().tableReferenceById(table) + " set ";
    }

    private String commitAssignment() {
        return "used_at = greatest(" + usedAt() + " + 1, " + nowMillis() + ")";
    }

    /** Stores a token in the caller's transaction, unless another holder has committed since the row was seen. Returns the stored token, or 0 if it cannot be read. */
    long storeIfUnchanged(Session jdbc, LeaseFence fence, FenceRow seen) {
        Dialect dialect = format.dialect();
        HighWaterMarkUpdate row = toRow(fence.lease.resource(), fence.token());
        Sql update = new Sql(
                updatePrefix() + (hasUsedAt ? commitAssignment() + ", " : "")
                        + "token = ? where id = ? and (token = ? or token < ? and " + usedAt() + " = ?)",
                fence.token(),
                row.id(),
                fence.token(),
                fence.token(),
                seen.usedAt());
        try {
            if (seen.equals(FenceRow.MISSING)) {
                dialect.insertIfAbsent(
                        jdbc,
                        new Sql(writePrefix + row.insertSql(""), row.values().toArray()));
            }
            return dialect.updateInCallersTransaction(jdbc, update) == 1
                    ? fence.token()
                    : dialect.lockHighWaterMark(jdbc, row).stream().findFirst().orElse(0L);
        } catch (DataAccessException failure) {
            if (SqlErrors.isSnapshotConflict(failure)) {
                return 0;
            }
            throw failure;
        }
    }

    /** Deletes the unused rows. Rows that only the guard uses stay. */
    void sweep(Database database) {
        if (hasUsedAt) {
            new RowSweep(database, table, dialect -> new Sql("used_at < " + nowMillis() + " - " + RETENTION_MILLIS))
                    .run();
        }
    }
}
