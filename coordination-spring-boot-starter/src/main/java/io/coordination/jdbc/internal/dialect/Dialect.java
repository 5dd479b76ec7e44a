package io.coordination.jdbc.internal.dialect;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;

/** The general differences between databases. A feature keeps its own statements in its package. The default methods use standard SQL. */
public sealed interface Dialect permits PostgresDialect, MySqlDialect, H2Dialect, GenericDialect {

    /** Whether a write must be flushed to disk before the database acknowledges it. */
    enum Commit {
        DURABLE,

        /** The write may be lost in a database crash, which only delays waiters. */
        MAY_BE_LOST
    }

    static Dialect of(Connection connection) throws SQLException {
        String name = connection.getMetaData().getDatabaseProductName();
        return DatabaseProduct.named(name).map(Dialect::of).orElseGet(() -> new GenericDialect(name));
    }

    /** Determines the dialect from a JDBC URL, before a connection is available. */
    static Dialect ofUrl(String url) {
        return DatabaseProduct.ofUrl(url).map(Dialect::of).orElseGet(() -> new GenericDialect("this database"));
    }

    private static Dialect of(DatabaseProduct product) {
        return switch (product) {
            case POSTGRESQL -> new PostgresDialect();
            case MARIADB, MYSQL -> new MySqlDialect();
            case H2 -> new H2Dialect();
        };
    }

    /** Returns false if only the features that need standard SQL work on this database. */
    default boolean isSupported() {
        return true;
    }

    /**
     * Returns SQL for the start time of the statement in microseconds since the epoch, independent of time zone and
     * transaction.
     *
     * @throws IllegalStateException if locks and states are not supported on this database
     */
    String now();

    /** Returns the character set of a table's columns, or a subset of it. */
    default Charset charset(JdbcOperations jdbc, String table) {
        return StandardCharsets.UTF_8;
    }

    /** Returns the clause that follows a query and limits its rows to a number or a parameter. */
    default String limit(String rows) {
        return " limit " + rows;
    }

    default String limit(int rows) {
        return limit(Integer.toString(rows));
    }

    /** Returns the clause that follows a query and locks its rows. */
    default String forUpdate() {
        return " for update";
    }

    /** Like {@link #forUpdate}, but omits the rows that another transaction has locked. */
    default String forUpdateSkipLocked() {
        return " for update skip locked";
    }

    /** Returns a parameter for a text whose type the rest of the statement does not determine. */
    default String textParameter() {
        return "?";
    }

    default String bigintParameter() {
        return "?";
    }

    // ---- connections

    /**
     * Whether the driver supports network timeouts. This cannot be probed, because HikariCP closes a connection whose
     * driver rejects the call.
     */
    default boolean hasNetworkTimeout() {
        return true;
    }

    /** Returns driver properties that time out a login to an unresponsive server. */
    default Map<String, String> loginTimeouts() {
        return Map.of();
    }

    /** Returns the driver properties of dedicated connections. Those of the application take precedence. */
    default Map<String, String> dedicatedConnectionProperties() {
        return loginTimeouts();
    }

    /** Finds out what a new dedicated connection supports. */
    default void inspectDedicatedConnection(Connection connection) throws SQLException {}

    /** Returns a query that identifies the session if the driver replays transactions. */
    default Optional<String> sessionQueryIfReplaying(Connection connection) throws SQLException {
        return Optional.empty();
    }

    /**
     * Returns the statements that give a dedicated connection short timeouts for row locks and idle transactions. Empty
     * if {@link #update}, the grants and {@link #beginStatements} set them.
     */
    default List<String> dedicatedConnectionSettings() {
        return List.of();
    }

    /** Limits the wait for a locked row outside the caller's transaction, if the database has no limit of its own. */
    default void limitLockWait(JdbcTemplate jdbc) {}

    /** Runs a statement that alters a table to which other sessions may be writing. */
    default void alterTableInUse(Statement statement, String table, String sql) throws SQLException {
        statement.execute(sql);
    }

    // ---- rows by id

    /** Throws {@link IllegalStateException} if this database or its settings do not support locks. */
    default void requireLockSupport(JdbcOperations jdbc) {}

    /** Returns a condition that a column equals one of the given strings. */
    default Sql in(String column, List<String> strings) {
        // MariaDB turns a list of 1,000 values into a join, and then scans the table
        int maximum = 512;
        if (strings.size() > maximum) {
            return new Sql("(")
                    .addEach(Sql.split(strings, maximum), " or ", part -> in(column, part))
                    .add(")");
        }
        // Pad to a power of two to limit the number of distinct prepared statements
        int parameters = Integer.highestOneBit(strings.size() * 2 - 1);
        Object[] values = Arrays.copyOf(strings.toArray(), parameters);
        Arrays.fill(values, strings.size(), parameters, strings.get(0));
        return new Sql(column + " in (?" + ", ?".repeat(parameters - 1) + ")", values);
    }

    /** Returns the table reference for a statement that selects rows by id. */
    default String tableReferenceById(String table) {
        return table;
    }

    /** Returns the table reference for a query that must use the index that begins with this column. */
    default String tableReferenceBy(String table, String column) {
        return table;
    }

    default Sql deleteByIds(String table, List<String> ids) {
        return new Sql("delete from " + table + " where ").add(in("id", ids));
    }

    /** Updates rows by id and returns the row count. */
    default int update(JdbcOperations jdbc, Sql sql, Commit commit) {
        return jdbc.update(sql.text(), sql.values());
    }

    /** Like {@link #update} with {@link Commit#MAY_BE_LOST}. The second of the two statements yields these columns of the changed rows. */
    default List<Sql> updateAndRead(Sql update, String columns, Sql query) {
        return List.of(update, query);
    }

    /** Reads rows by id. */
    default <T> List<T> query(JdbcOperations jdbc, Sql sql, RowMapper<T> mapper) {
        return jdbc.query(sql.text(), mapper, sql.values());
    }

    // ---- several statements, and large tables

    /** Returns SQL for the time of a statement, which is the same for all its rows. */
    default Sql statementTime() {
        return new Sql(now());
    }

    /** Whether several statements can be sent as one, and a failure of one ends the transaction. The last may be a commit. */
    default boolean canPipeline(JdbcOperations jdbc) {
        return false;
    }

    /** Whether several statements can be sent as one. They stop at the first failure. */
    default boolean canSendTogether(JdbcOperations jdbc) {
        return canPipeline(jdbc);
    }

    /** Whether {@code executeUpdate} saves a round trip for this single statement. */
    default boolean prefersExecuteUpdate(Sql statement) {
        return false;
    }

    /** Whether a query returns an update count after its rows. */
    default boolean endsWithUpdateCount(Sql query) {
        return false;
    }

    /** Returns the statements that precede the library's short statements and apply settings until the commit. */
    default List<String> settingStatements(Commit commit) {
        return List.of();
    }

    /** Returns the statements that begin a short transaction on a connection in auto-commit mode. */
    default List<String> beginStatements(Commit commit) {
        return List.of("begin");
    }

    /** Like {@link #beginStatements}, for a transaction whose locking reads lock no gaps on MariaDB and MySQL. */
    default List<String> beginWithoutGapLocks(Commit commit) {
        return Stream.concat(beginBulkStatements().stream(), settingStatements(commit).stream())
                .toList();
    }

    /** Returns the statements that begin a transaction that may read many rows without locking them. */
    default List<String> beginBulkStatements() {
        return List.of("begin");
    }

    /** The statements that change a setting of the session before a transaction, and restore it afterwards. */
    record TemporarySetting(String set, String reset) {}

    /** Returns the settings for one of the starter's own transactions, on a connection in auto-commit mode. */
    default List<TemporarySetting> temporarySettings(JdbcOperations jdbc) {
        return List.of();
    }

    /** Returns SQL for the 1-based position of a column's value in a list of strings. */
    default Sql positionIn(String column, List<String> strings) {
        return new Sql("case " + column + " ")
                .addEach(
                        IntStream.range(0, strings.size()).boxed().toList(),
                        " ",
                        i -> new Sql("when ? then " + (i + 1), strings.get(i)))
                .add(" end");
    }

    /** Returns SQL for the rows of an insert. The values must be of type {@link String} or {@link Long}. */
    default Sql insertRows(List<List<Object>> rows) {
        return insertRows(rows, new Sql(""));
    }

    /** @param furtherColumns expressions that follow the values of each row, each after a comma */
    default Sql insertRows(List<List<Object>> rows, Sql furtherColumns) {
        return new Sql("values ")
                .addEach(
                        rows,
                        ", ",
                        row -> new Sql("(?" + ", ?".repeat(row.size() - 1), row.toArray())
                                .add(furtherColumns)
                                .add(")"));
    }

    /** Returns an id from a column of another table, in a form that can use an index of a column in ASCII. */
    default String asAscii(String column) {
        return column;
    }

    /** Returns SQL that runs a query for each of the given strings and combines the results. */
    default Sql unionForEach(List<String> strings, UnaryOperator<Sql> query) {
        return new Sql("")
                .addEach(
                        strings,
                        " union all ",
                        text -> new Sql("(")
                                .add(query.apply(new Sql("?", text)))
                                .add(")"));
    }

    /** Returns SQL that joins each row selected so far with one row of a large table, using an index. */
    default Sql indexedJoin(String table, String alias, Sql condition) {
        return new Sql("left join " + table + " " + alias + " on ")
                .add(condition)
                .add(" where " + alias + ".id is not null");
    }

    /** Whether an index scan visits each deleted row again and again, while any transaction has an older snapshot. */
    default boolean scansDeadRows() {
        return false;
    }

    // ---- the caller's transaction

    /** Surrounds a statement with settings that keep it from scanning its table, as a plan for a small table would. */
    default List<Sql> usingIndexes(Sql statement) {
        return List.of(statement);
    }

    /** Returns a statement that runs a change, and divides by zero unless it has changed this number of rows. Returns null if the database has none. */
    default @Nullable Sql failUnlessChanged(Sql change, int rows) {
        return null;
    }

    /** Returns a query whose last column changes whenever the caller's transaction writes. */
    default String writeCountersQuery() {
        throw new UnsupportedOperationException();
    }

    /** Whether the failure of a statement makes all later ones fail, until the caller rolls back. */
    default boolean abortsAfterFailure() {
        return false;
    }

    /** Updates rows by key, using a query plan for the current table size. Returns the row count. */
    default int updateInCallersTransaction(JdbcOperations jdbc, Sql sql) {
        return jdbc.update(sql.text(), sql.values());
    }

    /**
     * Returns the suffix that makes an insert skip duplicate keys, or an empty string if it throws a {@link DuplicateKeyException} that is neither logged nor ends the transaction. The table must have the column {@code id}.
     */
    default String ignoreDuplicateClause() {
        return "";
    }

    /**
     * Runs an insert, and returns the number of its rows if all keys were new, and otherwise a smaller number. */
    default int insertIfAbsent(JdbcOperations jdbc, Sql insert) {
        try {
            return jdbc.update(insert.text() + ignoreDuplicateClause(), insert.values());
        } catch (DuplicateKeyException duplicate) {
            return 0;
        }
    }

    // ---- tenants

    /** Returns a query for a text that differs between servers, or null if only the URL identifies a database. */
    default @Nullable String serverIdentityQuery() {
        return null;
    }

    /** Returns the name of a table together with the schema in which the connection finds it. */
    default String qualify(JdbcOperations jdbc, String table) {
        return table;
    }

    /**
     * Whether the connection reaches a table that another connection has found. Leaves its transaction intact.
     *
     * @param table a {@linkplain #qualify qualified} name
     * @param catalog the catalog of the other connection
     */
    default boolean reachesTable(JdbcOperations jdbc, String table, String catalog) {
        try {
            jdbc.execute("select 1 from " + table + " where 1 = 0");
            return true;
        } catch (DataAccessException failure) {
            if (!SqlErrors.isRejected(failure)) {
                throw failure;
            }
            return false;
        }
    }
}
