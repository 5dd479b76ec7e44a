package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.MySqlDialect;
import io.coordination.jdbc.internal.dialect.PostgresDialect;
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

    /** A raise must keep its row from being deleted without looking like a commit, so it stores a time this long ago. */
    private static final long RAISE_AGE_MILLIS = RETENTION_MILLIS / 2;

    record Row(long token, long usedAt, long ageMillis) {

        static final Row MISSING = new Row(0, -1, 0);

        boolean mayHaveCommitWithin(Duration time) {
            return ageMillis < time.toMillis() + RAISE_AGE_MILLIS / 2;
        }
    }

    static FenceRows of(Session jdbc, FenceTable table) {
        boolean hasSnapshotIsolation = jdbc.dialect() instanceof MySqlDialect
                && !jdbc.queryForList("show variables like 'innodb_snapshot_isolation'")
                        .isEmpty();
        return new FenceRows(
                table.name().contains(".") ? table.name() : jdbc.dialect().qualify(jdbc, table.name()),
                jdbc.catalogName(),
                TableFormat.of(jdbc, table.name(), table.application()),
                TableFormat.hasColumn(jdbc, table.name(), "used_at"),
                hasSnapshotIsolation ? "/*M! set statement innodb_snapshot_isolation = 0 for */ " : "");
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
    Function<LeaseFence, Row> read(Session jdbc, List<LeaseFence> fences) {
        Statements statements = new Statements(jdbc);
        Map<String, Row> rows = read(statements, fences, format.dialect()::usingIndexes);
        statements.send();
        return fence -> rows.getOrDefault(id(fence), Row.MISSING);
    }

    /** Returns the rows by their ids, once the statements are sent. */
    private Map<String, Row> read(
            Statements statements, List<LeaseFence> fences, Function<Sql, List<Sql>> withSettings) {
        Dialect dialect = format.dialect();
        Sql query = new Sql("select id, token, " + usedAt() + ", " + dialect.now() + " from " + table + " where ")
                .add(dialect.in("id", fences.stream().map(this::id).toList()));
        Map<String, Row> rows = new HashMap<>();
        withSettings
                .apply(query)
                .forEach(sql -> statements.query(sql, (row, index) -> {
                    rows.put(
                            row.getString(1),
                            new Row(row.getLong(2), row.getLong(3), row.getLong(4) / 1000 - row.getLong(3)));
                    return index;
                }));
        return rows;
    }

    /** Commits the tokens, except where a commit is in progress, and returns the rows. Each resource may occur once. */
    Map<String, Row> raise(Session jdbc, List<LeaseFence> fences) {
        return changeOutside(jdbc, statements -> {
            statements.execute(raiseSql(fences.stream()
                    .map(fence -> raiseValues(fence.lease.resource(), fence.token(), fence.advisoryKey()))
                    .toList()));
            return read(statements, fences, List::of);
        });
    }

    /** Fails if {@link #raise} would, and stores nothing. */
    void probeRaise(Session jdbc) {
        changeOutside(
                jdbc, statements -> statements.count(raiseSql(List.of(raiseValues(Resource.named("probe"), 0, 0)))));
    }

    private List<Object> raiseValues(Resource resource, long token, long advisoryKey) {
        return Stream.concat(toRow(resource, token).values().stream(), Stream.of(advisoryKey))
                .toList();
    }

    /** MariaDB and MySQL can skip a new row of an open transaction only if they see it. */
    private <T> T changeOutside(Session jdbc, Function<Statements, T> change) {
        if (format.dialect() instanceof MySqlDialect) {
            return Statements.runWithoutTransaction(jdbc, Commit.MAY_BE_LOST, statements -> {
                statements.execute(new Sql("set transaction isolation level read uncommitted"));
                return change.apply(statements);
            });
        }
        // If a crash loses a token, its check fails
        return Statements.runInTransaction(
                jdbc,
                dialect -> dialect instanceof PostgresDialect
                        ? List.of(
                                "begin isolation level read committed",
                                "select set_config('lock_timeout', '50ms', true), set_config('synchronous_commit', 'off', true),"
                                        + " set_config('enable_seqscan', 'off', true), set_config('idle_in_transaction_session_timeout', '5s', true)")
                        : dialect.beginBulkStatements(),
                change);
    }

    private Sql raiseSql(List<List<Object>> rows) {
        List<String> names = toRow(Resource.named("any"), 0).columns();
        String columns = String.join(", ", names);
        String usedAt = nowMillis() + " - " + RAISE_AGE_MILLIS;
        String assignments =
                " token = greatest(%1$s.token, %2$s.token), used_at = greatest(coalesce(%1$s.used_at, 0), %3$s)";
        String target = " (" + columns + ", used_at) ";
        String select = target + "select " + columns + ", " + usedAt + " from (";
        String isFree = " where token > 0 and ((%1$s for update skip locked) is not null or (%1$s) is null)"
                .formatted("select 1 from " + table + " found where found.id = asked.id");
        if (format.dialect() instanceof PostgresDialect dialect) {
            return new Sql("insert into " + table + " as fence" + select)
                    .add(dialect.insertRows(rows))
                    .add(") as asked(" + columns + ", advisory_key)" + isFree
                            + " and pg_try_advisory_xact_lock(advisory_key)" + " on conflict (id) do update set"
                            + assignments.formatted("fence", "excluded", usedAt));
        }
        if (format.dialect() instanceof MySqlDialect) {
            String row = "select ? as " + String.join(", ? as ", names) + ", ? as advisory_key";
            return new Sql("insert into " + table + select)
                    .addEach(rows, " union all ", values -> new Sql(row, values.toArray()))
                    .add(") asked" + isFree + " on duplicate key update"
                            + assignments.formatted(table, "asked", usedAt));
        }
        String row = "(" + "cast(? as varchar), ".repeat(names.size() - 1) + "cast(? as bigint), cast(? as bigint))";
        return new Sql("merge into " + table + " as fence using (values ")
                .addEach(rows, ", ", values -> new Sql(row, values.toArray()))
                .add(") as asked(" + columns + ", advisory_key) on fence.id = asked.id when matched then update set"
                        + assignments.formatted("fence", "asked", usedAt)
                        + " when not matched and asked.token > 0 then insert"
                        + target + "values (asked." + String.join(", asked.", names) + ", " + usedAt + ")");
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
    long storeIfUnchanged(Session jdbc, LeaseFence fence, Row seen) {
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
            if (seen.equals(Row.MISSING)) {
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
