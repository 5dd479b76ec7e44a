package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.lock.TakeRules;
import io.coordination.jdbc.internal.schema.HighWaterMarkUpdate;
import io.coordination.jdbc.internal.schema.RowSweep;
import io.coordination.jdbc.internal.schema.TableFormat;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.springframework.dao.DataAccessException;

/**
 * The rows of fenced locks. A row has the highest token of its resource. Each fenced commit raises its column
 * {@code used_at}, which shows a later holder whether its snapshot is too old, and when the row can be deleted.
 *
 * @param table qualified with its schema, so that it is found if a tenant changes the connection's schema
 * @param location tells the table from one with the same name on another server
 * @param writePrefix lets a statement change a row that is newer than the snapshot of its transaction
 * @param noWaitPrefix see {@link FenceDialect#noWaitPrefix}
 */
public record FenceRows(
        String table,
        String location,
        String application,
        TableFormat format,
        String writePrefix,
        String noWaitPrefix) {

    public static final List<String> KEY_COLUMNS = List.of("lock_name", "lock_key");

    private static final int MAX_ROWS = 500;
    private static final long RETENTION_MILLIS = Duration.ofDays(1).toMillis();

    static FenceRows of(Session jdbc, FenceTable table) {
        String name = table.name().contains(".") ? table.name() : jdbc.dialect().qualify(jdbc, table.name());
        return new FenceRows(
                name,
                name + " as " + jdbc.login(),
                table.application(),
                TableFormat.of(jdbc, table.name(), table.application()),
                FenceDialect.of(jdbc.dialect()).writePrefix(jdbc),
                FenceDialect.of(jdbc.dialect()).noWaitPrefix(jdbc));
    }

    public static List<String> key(Resource resource) {
        return List.of(resource.name(), resource.key());
    }

    String id(LeaseFence fence) {
        return format.application().isEmpty() ? format.id(key(fence.lease.resource())) : fence.digest;
    }

    private HighWaterMarkUpdate toRow(Resource resource, long token) {
        return format.toUpdate(table, KEY_COLUMNS, key(resource), "token", token, "<=");
    }

    private FenceDialect fenceDialect() {
        return FenceDialect.of(format.dialect());
    }

    String nowMillis() {
        return "(" + format.dialect().now() + " / 1000)";
    }

    /** Returns parts that fit into one statement. */
    static List<List<LeaseFence>> split(List<LeaseFence> fences) {
        return Sql.split(fences, MAX_ROWS);
    }

    /** Returns the rows as the caller's transaction sees them. */
    Function<LeaseFence, FenceRow> read(Session jdbc, List<LeaseFence> fences) {
        Statements statements = new Statements(jdbc);
        Map<String, FenceRow> rows = collect(statements, format.dialect().usingIndexes(readSql(ids(fences))));
        statements.send();
        return fence -> rows.getOrDefault(id(fence), FenceRow.MISSING);
    }

    /** Returns the rows by id. On MariaDB and MySQL, they include the changes of open transactions. */
    Map<String, FenceRow> readLatest(Session jdbc, List<LeaseFence> fences) {
        return changeOutside(jdbc, statements -> collect(statements, List.of(readSql(ids(fences)))));
    }

    private List<String> ids(List<LeaseFence> fences) {
        return fences.stream().map(this::id).toList();
    }

    private String columns() {
        return "id, token, coalesce(used_at, 0), " + format.dialect().now();
    }

    private Sql readSql(List<String> ids) {
        return new Sql("select " + columns() + " from " + table + " where ")
                .add(format.dialect().in("id", ids));
    }

    /** Returns the last result for each id, once the statements are sent. */
    private static Map<String, FenceRow> collect(Statements statements, List<Sql> queries) {
        Map<String, FenceRow> rows = new HashMap<>();
        for (Sql sql : queries) {
            statements.query(sql, (row, index) -> {
                rows.put(row.getString(1), FenceRow.read(row, 2));
                return index;
            });
        }
        return rows;
    }

    /** Commits the tokens, except where a commit is in progress, and returns the rows. Each resource may occur once. */
    Map<String, FenceRow> raise(Session jdbc, List<LeaseFence> fences) {
        List<List<Object>> rows = fences.stream()
                .map(fence -> raiseValues(fence.lease.resource(), fence.token()))
                .toList();
        List<Sql> queries = new ArrayList<>(raiseSql(rows));
        if (fenceDialect().runsPartialRequests()) {
            // The raise does not return the rows that it skips
            queries.add(0, readSql(ids(fences)));
        }
        return changeOutside(jdbc, statements -> collect(statements, queries));
    }

    /** @param locks by their id */
    FencedGrant toGrant(TakeRules rules, Map<String, LeaseRequest> locks) {
        Sql digest = format.application().isEmpty()
                ? new Sql("case asked.id ")
                        .addEach(
                                locks.entrySet(),
                                " ",
                                lock -> new Sql(
                                        "when ? then ?",
                                        lock.getKey(),
                                        LeaseFence.digest(
                                                application, lock.getValue().resource())))
                        .add(" end")
                : new Sql("asked.id");
        return new FencedGrant(rules, table, raisedUsedAt(), digest);
    }

    private String raisedUsedAt() {
        return nowMillis() + " - " + FenceRow.RAISE_AGE_MILLIS;
    }

    /** Fails if a raise would, and stores nothing. */
    void probeRaise(Session jdbc) {
        List<Sql> queries = raiseSql(List.of(raiseValues(Resource.named("probe"), 0)));
        changeOutside(jdbc, statements -> collect(statements, queries));
    }

    private List<Sql> raiseSql(List<List<Object>> rows) {
        List<String> names = toRow(Resource.named("any"), 0).columns();
        Sql raise = fenceDialect().raiseSql(table, names, rows, raisedUsedAt());
        List<String> ids = rows.stream().map(row -> (String) row.get(0)).toList();
        return fenceDialect().withResult(new Sql(writePrefix).add(raise), columns(), readSql(ids));
    }

    private List<Object> raiseValues(Resource resource, long token) {
        List<Object> values = new ArrayList<>(toRow(resource, token).values());
        values.add(fenceDialect().advisoryKey(LeaseFence.digest(application, resource)));
        return values;
    }

    /** If a crash loses a token, its check fails. */
    private static <T> T changeOutside(Session jdbc, Function<Statements, T> change) {
        return Statements.runInTransaction(
                jdbc, dialect -> FenceDialect.of(dialect).beginStatements(), change);
    }

    /**
     * Returns a statement that changes one row for each token that is still stored. A missing token or one below the raise does not
     * count, so neither a sweep nor a crash of the database lets an old holder pass.
     */
    Sql checkSql(List<LeaseFence> fences) {
        return checkSql(writePrefix, fences);
    }

    Sql checkSql(String prefix, List<LeaseFence> fences) {
        Dialect dialect = format.dialect();
        // With an array, PostgreSQL plans each execution again
        return new Sql(prefix + updatePrefix() + commitAssignment() + ", token = ")
                .add(valueById(fences, LeaseFence::token))
                .add(" where ")
                .add(fences.size() == 1 ? new Sql("id = ?", id(fences.get(0))) : dialect.in("id", ids(fences)))
                .add(" and token between ")
                .add(valueById(fences, LeaseFence::lowestValidToken))
                .add(" and ")
                .add(valueById(fences, LeaseFence::token));
    }

    private Sql valueById(List<LeaseFence> fences, Function<LeaseFence, Long> value) {
        String parameter = format.dialect().bigintParameter();
        return fences.size() == 1
                ? new Sql(parameter, value.apply(fences.get(0)))
                : new Sql("case id ")
                        .addEach(
                                fences,
                                " ",
                                fence -> new Sql("when ? then " + parameter, id(fence), value.apply(fence)))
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
        return "update " + format.dialect().tableReferenceById(table) + " set ";
    }

    private String commitAssignment() {
        return "used_at = greatest(coalesce(used_at, 0) + 1, " + nowMillis() + ")";
    }

    /** Stores a token in the caller's transaction, unless another holder has committed since the row was seen. Returns the stored token, or 0 if it cannot be read. */
    long storeIfUnchanged(Session jdbc, LeaseFence fence, FenceRow seen) {
        Dialect dialect = format.dialect();
        HighWaterMarkUpdate row = toRow(fence.lease.resource(), fence.token());
        Sql update = new Sql(
                writePrefix + updatePrefix() + commitAssignment()
                        + ", token = ? where id = ? and (token = ? or token < ? and coalesce(used_at, 0) = ?)",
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
                    : FenceDialect.lockHighWaterMark(jdbc, row).stream()
                            .findFirst()
                            .orElse(0L);
        } catch (DataAccessException failure) {
            if (SqlErrors.isSnapshotConflict(failure)) {
                return 0;
            }
            throw failure;
        }
    }

    /** Deletes the unused rows. Rows that only the guard uses stay. */
    void sweep(Database database) {
        new RowSweep(database, table, dialect -> new Sql("used_at < " + nowMillis() + " - " + RETENTION_MILLIS)).run();
    }
}
