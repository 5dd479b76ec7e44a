package io.coordination.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;

/** All that differs between databases. The defaults are standard SQL. */
sealed interface Dialect permits PostgresDialect, MySqlDialect, H2Dialect, OtherDialect {

    /** Whether a write must be on the disk when the database confirms it. */
    enum Commit {
        DURABLE,

        /** Losing it in a crash of the database only makes waiters wait longer. */
        MAY_BE_LOST
    }

    static Dialect of(JdbcOperations jdbc) {
        return Objects.requireNonNull(jdbc.execute((Connection connection) -> of(connection)));
    }

    static Dialect of(Connection connection) throws SQLException {
        return named(connection.getMetaData().getDatabaseProductName());
    }

    /** By the address of a database, before there is a connection. */
    static Dialect ofUrl(String url) {
        return named(Stream.of("PostgreSQL", "MariaDB", "MySQL", "H2")
                .filter(product -> url.contains(":" + product.toLowerCase(Locale.ROOT) + ":"))
                .findFirst()
                .orElse("this database"));
    }

    private static Dialect named(String product) {
        return switch (product) {
            case "PostgreSQL" -> new PostgresDialect();
            case "MariaDB", "MySQL" -> new MySqlDialect();
            case "H2" -> new H2Dialect();
            default -> new OtherDialect(product);
        };
    }

    /**
     * SQL for the microseconds since 1970 when the statement began, whatever the time zone and the transaction.
     *
     * @throws IllegalStateException if locks and states do not work on this database
     */
    String now();

    /** The character set of a table's columns, as the database names it. */
    default @Nullable String characterSet(JdbcOperations jdbc, String table) {
        return "UTF8";
    }

    // ---- connections

    /** Trying it out is no way to know: HikariCP closes a connection whose driver refuses the call. */
    default boolean hasNetworkTimeout() {
        return true;
    }

    /** Properties of the driver that end a login to a silent server. */
    default Map<String, String> loginTimeouts() {
        return Map.of();
    }

    /** Makes a connection that only we use wait briefly for a locked row; null if {@link #update} and {@link #take} see to that. */
    default @Nullable String shortLockTimeout() {
        return null;
    }

    /** Ends the wait for a locked row outside of the caller's transaction, if the database has no limit of its own. */
    default void limitLockWait(JdbcTemplate jdbc) {}

    // ---- locks

    /** Throws {@link IllegalStateException} if locks do not work on this database, or with its settings. */
    default void requireLocks(JdbcOperations jdbc) {}

    /** Returns the setting by which a crash of the database loses grants, with the remedy; null if there is none. */
    default @Nullable String durabilityWarning(JdbcOperations jdbc) {
        return null;
    }

    /** Applies {@link TakeRules} to the rows of all claims in one statement, in their order. Returns the rows afterwards, in any order. */
    List<LeaseRow> take(JdbcOperations jdbc, TakeRules rules, List<Claim> claims);

    /**
     * Finds the first available permit for each search in one statement, and takes it if no ticket waits for it. Returns one result for each search
     * that has found a permit; null if this database cannot do that.
     */
    default @Nullable List<FoundPermit> searchPermits(
            JdbcOperations jdbc, TakeRules rules, List<PermitClaim> searches) {
        return null;
    }

    /** The condition that a column has one of several texts. */
    default Sql in(String column, List<String> texts) {
        // Filled up to a power of two, so that there are few different statements to prepare
        int parameters = Integer.highestOneBit(texts.size() * 2 - 1);
        Object[] values = Arrays.copyOf(texts.toArray(), parameters);
        Arrays.fill(values, texts.size(), parameters, texts.get(0));
        return new Sql(column + " in (?" + ", ?".repeat(parameters - 1) + ")", values);
    }

    /** The table of a statement that finds its rows by their ids. */
    default String byId(String table) {
        return table;
    }

    /** The beginning of a statement that deletes rows by their ids. */
    default String deleteById(String table) {
        return "delete from " + table;
    }

    /** Changes rows that it finds by their ids, and returns their number. */
    default int update(JdbcOperations jdbc, Sql sql, Commit commit) {
        return jdbc.update(sql.text(), sql.values());
    }

    /** Reads rows by their ids. */
    default <T> List<T> query(JdbcOperations jdbc, Sql sql, RowMapper<T> mapper) {
        return jdbc.query(sql.text(), mapper, sql.values());
    }

    // ---- durable topics

    /** The time of a statement, which is the same for all its rows. */
    default Sql statementTime() {
        return new Sql(now());
    }

    /** Whether several statements can be sent as one. */
    default boolean canPipeline(JdbcOperations jdbc) {
        return false;
    }

    /** Statements that go before short ones of ours, and last until their commit. */
    default List<String> settings(Commit commit) {
        return List.of();
    }

    /** Begins a short transaction on a connection that commits each statement. */
    default List<String> begin(Commit commit) {
        return List.of("begin");
    }

    /** Begins a transaction that may read many rows, without locking them. */
    default List<String> beginBulk() {
        return List.of("begin");
    }

    /** Makes the server end an idle transaction of a connection that only we use; null if {@link #begin} sees to that, or nothing can. */
    default @Nullable String idleTransactionTimeout() {
        return null;
    }

    /**
     * One statement that gives messages the positions after the head of their topic, and raises the head. It returns their number, or no
     * row for none. Null if this database needs several.
     */
    default @Nullable Sql sequence(String log, String cursors, String headId, Sql firstIds) {
        return null;
    }

    /** The place of a column's value among texts, from 1. */
    default Sql placeIn(String column, List<String> texts) {
        return new Sql("case " + column + " ")
                .addEach(
                        IntStream.range(0, texts.size()).boxed().toList(),
                        " ",
                        i -> new Sql("when ? then " + (i + 1), texts.get(i)))
                .add(" end");
    }

    /** The rows of an insert. Their values are of the types {@link String} and {@link Long}. */
    default Sql rows(List<List<Object>> rows) {
        return new Sql("values ")
                .addEach(rows, ", ", row -> new Sql("(?" + ", ?".repeat(row.size() - 1) + ")", row.toArray()));
    }

    /** The results of a query for each of several texts. */
    default Sql forEach(List<String> texts, UnaryOperator<Sql> query) {
        return new Sql("")
                .addEach(
                        texts,
                        " union all ",
                        text -> new Sql("(")
                                .add(query.apply(new Sql("?", text)))
                                .add(")"));
    }

    /** Joins one row of a large table to each row so far, through an index. */
    default Sql lookUp(String table, String alias, Sql condition) {
        return new Sql("left join " + table + " " + alias + " on ")
                .add(condition)
                .add(" where " + alias + ".id is not null");
    }

    // ---- the caller's transaction

    /** Whether a transaction refuses all statements after one has failed. */
    default boolean failsAfterAnError() {
        return false;
    }

    /** Changes rows by their keys, with a plan for the present size of the table. Returns their number. */
    default int updateInCallersTransaction(JdbcOperations jdbc, Sql sql) {
        return jdbc.update(sql.text(), sql.values());
    }

    /** The end of an insert that writes no row if its key exists; empty if the database goes on after the error instead. */
    default String unlessPresent() {
        return "";
    }

    /** Stores a number, unless the stored one does not allow it. Returns whether it was stored. */
    default boolean raise(JdbcOperations jdbc, Mark mark) {
        if (mark.update(jdbc)) {
            return true;
        }
        try {
            return jdbc.update(mark.insert("", "?"), mark.values().toArray()) == 1;
        } catch (DuplicateKeyException alreadyThere) {
            // With a larger number, or inserted meanwhile by another transaction
            if (mark.update(jdbc)) {
                return true;
            }
            if (mark.stored(jdbc, "").isEmpty()) {
                // Committed after the snapshot that this transaction reads: whether the number is larger is unknown
                throw alreadyThere;
            }
            return false;
        }
    }
}
