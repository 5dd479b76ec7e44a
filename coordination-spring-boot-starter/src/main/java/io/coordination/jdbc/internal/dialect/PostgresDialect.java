package io.coordination.jdbc.internal.dialect;

import static io.coordination.jdbc.internal.dialect.Sql.toTextArray;

import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;

/** The dialect for PostgreSQL. Batches are passed as arrays, so one prepared statement serves all batch sizes. */
public record PostgresDialect() implements Dialect {

    private static final boolean HAS_DRIVER = DatabaseProduct.hasNotificationDriver();

    /** These settings are local to the statement's transaction, so they do not leak into a pool or PgBouncer. */
    public static final String LOCK_TIMEOUT = "set_config('lock_timeout', '500ms', true)";

    /**
     * Forces a flush on commit, because a crash must not undo a granted lock or an assigned log position, regardless of
     * the server configuration. A stronger server setting is kept.
     */
    public static final String SYNCHRONOUS_COMMIT =
            "set_config('synchronous_commit', replace(current_setting('synchronous_commit'), 'off', 'on'), true)";

    /**
     * Forces index scans, because a query plan created for a small table stays cached as the table grows, and only an
     * index scan locks rows in a consistent order.
     */
    private static final String USE_INDEX =
            ", set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true)";

    /**
     * Plans each statement for the current size of its tables. A plan that is cached while they are empty may read a
     * whole index, in a join or to find a list of ids. The setting exists since version 12.
     */
    private static final String REPLAN =
            ", case when current_setting('plan_cache_mode', true) is not null then set_config('plan_cache_mode', 'force_custom_plan', true) end";

    /** With arrays, each execution would be planned again. */
    public static final String KEEP_PLAN =
            ", case when current_setting('plan_cache_mode', true) is not null then set_config('plan_cache_mode', 'force_generic_plan', true) end";

    /** Commits without waiting for a flush. A later durable commit also flushes this commit. */
    private static final String ASYNCHRONOUS_COMMIT = ", set_config('synchronous_commit', 'off', true)";

    /** The lock wait timeout, which matches MariaDB's default. PostgreSQL would otherwise wait indefinitely. */
    private static final int LOCK_WAIT_SECONDS = 50;

    @Override
    public String now() {
        return "cast(extract(epoch from clock_timestamp()) * 1000000 as bigint)";
    }

    @Override
    public Charset charset(JdbcOperations jdbc, String table) {
        return switch (String.valueOf(jdbc.queryForObject("select current_setting('server_encoding')", String.class))) {
            case "UTF8" -> StandardCharsets.UTF_8;
            case "LATIN1" -> StandardCharsets.ISO_8859_1;
            default -> StandardCharsets.US_ASCII;
        };
    }

    /** With {@code stringtype=unspecified}, the driver sends a text without a type. */
    @Override
    public String textParameter() {
        return "cast(? as text)";
    }

    @Override
    public Map<String, String> loginTimeouts() {
        return Map.of("socketTimeout", "10");
    }

    @Override
    public void limitLockWait(JdbcTemplate jdbc) {
        jdbc.setQueryTimeout(LOCK_WAIT_SECONDS);
    }

    @Override
    public Sql in(String column, List<String> textValues) {
        return new Sql(column + " = any(cast(? as text[]))", (Object) textValues.toArray(String[]::new));
    }

    /** Sends the settings before the statement, in the same round trip and transaction. */
    @Override
    public int update(JdbcOperations jdbc, Sql sql, Commit commit) {
        String settings = "select " + LOCK_TIMEOUT + USE_INDEX + commitSetting(commit);
        return Objects.requireNonNull(jdbc.execute(settings + "; " + sql.text(), (PreparedStatement statement) -> {
            new ArgumentPreparedStatementSetter(sql.values()).setValues(statement);
            statement.execute();
            statement.getMoreResults();
            return statement.getUpdateCount();
        }));
    }

    @Override
    public List<Sql> updateAndRead(Sql update, String columns, Sql query) {
        return List.of(
                new Sql("select " + LOCK_TIMEOUT + USE_INDEX + ASYNCHRONOUS_COMMIT + KEEP_PLAN),
                update.add(" returning " + columns));
    }

    private static String commitSetting(Commit commit) {
        return commit == Commit.DURABLE ? ", " + SYNCHRONOUS_COMMIT : ASYNCHRONOUS_COMMIT;
    }

    /**
     * Replans the query each time for the current table size. With {@code prepareThreshold=-1}, the driver cannot send
     * settings before a query.
     */
    @Override
    public <T> List<T> query(JdbcOperations jdbc, Sql sql, RowMapper<T> mapper) {
        return jdbc.query(
                sql.text(),
                statement -> {
                    forceReplanning(statement);
                    new ArgumentPreparedStatementSetter(sql.values()).setValues(statement);
                },
                mapper);
    }

    private static void forceReplanning(PreparedStatement statement) throws SQLException {
        if (HAS_DRIVER && statement.isWrapperFor(PGStatement.class)) {
            statement.unwrap(PGStatement.class).setPrepareThreshold(0);
        }
    }

    @Override
    public Sql failUnlessChanged(Sql change, int rows) {
        return new Sql("with changed as (")
                .add(change)
                .add(" returning 1) select 1 / cast(count(*) = " + rows + " as integer) from changed");
    }

    /** The transaction gets its id before it reads the clock, which the write horizon of topics relies on. */
    @Override
    public Sql statementTime() {
        return new Sql("(select " + now() + " from txid_current())");
    }

    @Override
    public boolean scansDeadRows() {
        return true;
    }

    @Override
    public List<Sql> usingIndexes(Sql statement) {
        return List.of(
                new Sql("set local enable_seqscan = off"), statement, new Sql("set local enable_seqscan to default"));
    }

    @Override
    public boolean canPipeline(JdbcOperations jdbc) {
        return HAS_DRIVER
                && Boolean.TRUE.equals(
                        jdbc.execute((Connection connection) -> connection.isWrapperFor(PGConnection.class)
                                && connection.unwrap(PGConnection.class).getPrepareThreshold() >= 0
                                && !DriverTransactionStatus.isParsedByPool(connection)));
    }

    /**
     * Includes an idle timeout for transactions, because a paused process must not keep holding the lock on a topic or
     * a listener.
     */
    @Override
    public List<String> settingStatements(Commit commit) {
        return List.of("select " + LOCK_TIMEOUT + USE_INDEX + REPLAN
                + ", set_config('jit', 'off', true), set_config('idle_in_transaction_session_timeout', '5s', true)"
                + commitSetting(commit));
    }

    @Override
    public List<String> beginStatements(Commit commit) {
        return beginWithoutGapLocks(commit);
    }

    @Override
    public List<String> beginBulkStatements() {
        return List.of("begin isolation level read committed");
    }

    @Override
    public Sql insertRows(List<List<Object>> rows, Sql furtherColumns) {
        if (rows.size() == 1) {
            return Dialect.super.insertRows(rows, furtherColumns);
        }
        List<Integer> columns = IntStream.range(0, rows.get(0).size()).boxed().toList();
        return new Sql("select *")
                .add(furtherColumns)
                .add(" from unnest(")
                .addEach(
                        columns,
                        ", ",
                        column -> new Sql(
                                rows.get(0).get(column) instanceof Long ? "cast(? as bigint[])" : "cast(? as text[])",
                                (Object)
                                        toTextArray(rows, row -> row.get(column).toString())))
                .add(")");
    }

    @Override
    public Sql unionForEach(List<String> textValues, UnaryOperator<Sql> query) {
        return new Sql("select found.* from unnest(cast(? as text[])) as asked(value) cross join lateral (", (Object)
                        textValues.toArray(String[]::new))
                .add(query.apply(new Sql("asked.value")))
                .add(") as found");
    }

    /** The limit prevents the planner from scanning the whole table for a hash join. */
    @Override
    public Sql indexedJoin(String table, String alias, Sql condition) {
        return new Sql("cross join lateral (select * from " + table + " " + alias + " where ")
                .add(condition)
                .add(" limit 1) " + alias);
    }

    @Override
    public boolean abortsAfterFailure() {
        return true;
    }

    @Override
    public int updateInCallersTransaction(JdbcOperations jdbc, Sql sql) {
        return query(jdbc, new Sql("").add(sql).add(" returning 1"), (row, index) -> index)
                .size();
    }

    /** Ignores conflicts, because a failed statement would abort the transaction. */
    @Override
    public String ignoreDuplicateClause() {
        return " on conflict do nothing";
    }

    @Override
    public String serverIdentityQuery() {
        return "select cast(extract(epoch from pg_postmaster_start_time()) as text)";
    }

    @Override
    public String qualify(JdbcOperations jdbc, String table) {
        return jdbc.queryForObject(
                        "select cast(cast(relnamespace as regnamespace) as text) from pg_class where oid = cast(cast(? as text) as regclass)",
                        String.class,
                        table)
                + "." + table;
    }

    @Override
    public boolean reachesTable(JdbcOperations jdbc, String table, String catalog) {
        return !jdbc.queryForList(
                        "select 1 from information_schema.tables where table_catalog = ? and lower(quote_ident(table_schema) || '.' || table_name) = lower(?)",
                        catalog,
                        table)
                .isEmpty();
    }

    @Override
    public String writeCountersQuery() {
        return "select case when txid_current_if_assigned() is null then '' when current_setting('track_counts') = 'off'"
                + " then concat(random()) else (select concat(sum(pg_stat_get_xact_tuples_inserted(relation)"
                + " + pg_stat_get_xact_tuples_updated(relation) + pg_stat_get_xact_tuples_deleted(relation)))"
                + " from pg_locks where pid = pg_backend_pid() and mode = 'RowExclusiveLock') end";
    }
}
