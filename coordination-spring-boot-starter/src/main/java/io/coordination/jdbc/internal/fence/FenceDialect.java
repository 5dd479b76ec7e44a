package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.MySqlDialect;
import io.coordination.jdbc.internal.dialect.PostgresDialect;
import io.coordination.jdbc.internal.dialect.RollbackBehavior;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.HighWaterMarkUpdate;
import java.sql.Connection;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcOperations;

/** The statements and rules of fenced locks that differ between databases. */
public enum FenceDialect {
    POSTGRESQL,
    /** Also MariaDB. */
    MYSQL,
    /** Has no advisory locks. Only H2 has the table. */
    OTHER;

    static final String POSTGRES_SETTINGS =
            "select set_config('lock_timeout', '50ms', true), set_config('enable_seqscan', 'off', true)"
                    + PostgresDialect.KEEP_PLAN;

    public static FenceDialect of(Dialect dialect) {
        return dialect instanceof PostgresDialect ? POSTGRESQL : dialect instanceof MySqlDialect ? MYSQL : OTHER;
    }

    /** Under {@code SERIALIZABLE}, MariaDB and MySQL have no snapshot. H2 has one for each table. */
    public boolean hasSnapshot(int isolation) {
        return this == POSTGRESQL
                ? isStrict(isolation)
                : this == MYSQL && isolation == Connection.TRANSACTION_REPEATABLE_READ;
    }

    /** Whether a transaction cannot change a row that is newer than its snapshot, even with {@link #writePrefix}. */
    public boolean isStrict(int isolation) {
        return this == POSTGRESQL
                ? isolation >= Connection.TRANSACTION_REPEATABLE_READ
                : this == OTHER && isolation > Connection.TRANSACTION_REPEATABLE_READ;
    }

    public String writePrefix(JdbcOperations jdbc) {
        boolean isNeeded = this == MYSQL
                && !jdbc.queryForList("show variables like 'innodb_snapshot_isolation'")
                        .isEmpty();
        return isNeeded ? "/*M! set statement innodb_snapshot_isolation = 0 for */ " : "";
    }

    /** Like {@link #writePrefix}, but a locked row fails the statement at once. Empty if the database cannot do that, or would roll back the whole transaction. */
    public String noWaitPrefix(JdbcOperations jdbc) {
        if (jdbc.execute(RollbackBehavior::of) != RollbackBehavior.MARIADB
                || !Boolean.FALSE.equals(jdbc.queryForObject("select @@innodb_rollback_on_timeout", Boolean.class))) {
            return "";
        }
        return "set statement innodb_lock_wait_timeout = 0"
                + (writePrefix(jdbc).isEmpty() ? "" : ", innodb_snapshot_isolation = 0") + " for ";
    }

    /** Returns the statements that begin the transaction of a raise. */
    public List<String> beginStatements() {
        return switch (this) {
            case POSTGRESQL ->
                List.of(
                        "begin isolation level read committed",
                        POSTGRES_SETTINGS + ", set_config('idle_in_transaction_session_timeout', '5s', true),"
                                + " set_config('synchronous_commit', 'off', true)");
            // The new row of an open transaction can be skipped only if it is visible
            case MYSQL -> List.of("set transaction isolation level read uncommitted", "begin");
            case OTHER -> List.of("begin");
        };
    }

    /**
     * Whether the server runs each statement of a round trip as soon as it arrives. No timeout applies while it waits for
     * the next one, so only a commit may follow a write. Otherwise, a sender that pauses would keep its rows locked.
     */
    public boolean runsPartialRequests() {
        return this == POSTGRESQL;
    }

    /** Returns statements that make a change, and yield these columns of its rows. */
    public List<Sql> withResult(Sql change, String columns, Sql query) {
        return runsPartialRequests() ? List.of(change.add(" returning " + columns)) : List.of(change, query);
    }

    /**
     * Returns a statement that raises positive tokens, except where the row or its advisory lock is taken.
     *
     * @param names the columns, with the token last
     * @param rows their values, each followed by the {@link #advisoryKey}
     * @param usedAt SQL for the minimum of {@code used_at}
     */
    public Sql raiseSql(String table, List<String> names, List<List<Object>> rows, String usedAt) {
        String columns = String.join(", ", names);
        String assignments = assignments(
                this == MYSQL ? table : "fence",
                this == POSTGRESQL ? "excluded.token" : this == MYSQL ? "values(token)" : "asked.token",
                usedAt);
        String target = " (" + columns + ", used_at) ";
        String values = "asked." + String.join(", asked.", names) + ", " + usedAt;
        String select = target + "select " + values + " from (";
        // Only a case fixes the order, so that nothing is locked for a row without a token
        String isFree = " where case when asked.token > 0 then " + isUnlocked(table);
        String row = this == MYSQL
                ? "select ? as " + String.join(", ? as ", names) + ", ? as advisory_key"
                : "(" + "cast(? as varchar), ".repeat(names.size() - 1) + "cast(? as bigint), cast(? as varchar))";
        return switch (this) {
            case POSTGRESQL ->
                new Sql("insert into " + table + " as fence" + select)
                        .add(new PostgresDialect().insertRows(rows))
                        .add(") as asked(" + columns + ", advisory_key)" + isFree)
                        .add(" and pg_try_advisory_xact_lock(advisory_key) end on conflict (id) do update set"
                                + assignments);
            case MYSQL ->
                new Sql("insert into " + table + select)
                        .addEach(rows, " union all ", each -> new Sql(row, each.toArray()))
                        .add(") asked" + isFree + " and is_free_lock(advisory_key) end on duplicate key update"
                                + assignments);
            case OTHER ->
                new Sql("merge into " + table + " as fence using (values ")
                        .addEach(rows, ", ", each -> new Sql(row, each.toArray()))
                        .add(") as asked(" + columns
                                + ", advisory_key) on fence.id = asked.id when matched then update set")
                        .add(assignments + " when not matched and asked.token > 0 then insert" + target)
                        .add("values (" + values + ")");
        };
    }

    static String assignments(String stored, String token, String usedAt) {
        return " token = greatest(" + stored + ".token, " + token + "), used_at = greatest(coalesce(" + stored
                + ".used_at, 0), " + usedAt + ")";
    }

    /** Returns a condition that locks the fence row for the row {@code asked}, unless another transaction has. */
    static String isUnlocked(String table) {
        String row = "select 1 from " + table + " found where found.id = asked.id";
        return "((" + row + " for update skip locked) is not null or (" + row + ") is null)";
    }

    public boolean hasAdvisoryLocks() {
        return this != OTHER;
    }

    /** @param digest 64 hexadecimal digits */
    public Object advisoryKey(String digest) {
        return this == POSTGRESQL ? HexFormat.fromHexDigitsToLong(digest, 0, 16) : digest;
    }

    /** Returns a condition that takes an advisory lock, releases it, and tells whether that has worked. */
    public Sql passAdvisoryLock(String digest) {
        String condition = this == POSTGRESQL
                ? "case when pg_try_advisory_lock(?) then pg_advisory_unlock(?) else false end"
                : "if(get_lock(?, 1), release_lock(?), 0)";
        return new Sql(condition, advisoryKey(digest), advisoryKey(digest));
    }

    /** Returns a condition that may be repeated, and still needs only one release. */
    public Sql takeAdvisoryLock(String digest) {
        return this == POSTGRESQL
                ? new Sql("pg_try_advisory_xact_lock_shared(?)", advisoryKey(digest))
                : new Sql("if(is_used_lock(?) = connection_id(), 1, get_lock(?, 1))", digest, digest);
    }

    /** Returns null if the end of the transaction releases the locks. */
    public @Nullable Sql releaseAdvisoryLocks(List<String> digests) {
        return this == MYSQL
                ? new Sql("select ").addEach(digests, ", ", digest -> new Sql("release_lock(?)", digest))
                : null;
    }

    /** Raises a high-water mark, unless the stored value forbids the update. Returns whether the new value was stored. */
    boolean raiseHighWaterMark(JdbcOperations jdbc, HighWaterMarkUpdate mark) {
        return switch (this) {
            case POSTGRESQL -> raiseOnPostgres(jdbc, mark);
            case MYSQL -> raiseOnMySql(jdbc, mark);
            case OTHER -> updateOrInsert(jdbc, mark);
        };
    }

    private static boolean raiseOnPostgres(JdbcOperations jdbc, HighWaterMarkUpdate mark) {
        String onConflict = " on conflict (id) do update set %1$s = excluded.%1$s where mark.%1$s %2$s excluded.%1$s"
                .formatted(mark.column(), mark.operator());
        return jdbc.update(
                        mark.insertSql(" as mark") + onConflict, mark.values().toArray())
                == 1;
    }

    /**
     * Uses an upsert, because updating a missing row takes a gap lock, and two transactions inserting into that gap
     * would block each other.
     */
    private static boolean raiseOnMySql(JdbcOperations jdbc, HighWaterMarkUpdate mark) {
        String upsert = mark.insertSql("")
                + " on duplicate key update %1$s = if(%1$s %2$s values(%1$s), values(%1$s), if(%3$s, %1$s, %1$s))"
                        .formatted(mark.column(), mark.operator(), MySqlDialect.REFUSAL);
        return MySqlDialect.executeUnlessRefused(
                                jdbc, new Sql(upsert, mark.values().toArray()))
                        != 0
                // With useAffectedRows, the driver returns nothing if the row already had this number
                || (mark.operator().equals("<=")
                        && lockHighWaterMark(jdbc, mark).contains(mark.number()));
    }

    private static boolean updateOrInsert(JdbcOperations jdbc, HighWaterMarkUpdate mark) {
        if (mark.update(jdbc)) {
            return true;
        }
        try {
            return jdbc.update(mark.insertSql(""), mark.values().toArray()) == 1;
        } catch (DuplicateKeyException duplicate) {
            // The row has a larger number, or another transaction has just inserted it
            if (mark.update(jdbc)) {
                return true;
            }
            if (mark.readStoredNumber(jdbc, "").isEmpty()) {
                // The row was committed after this transaction's snapshot, so its number cannot be compared
                throw duplicate;
            }
            return false;
        }
    }

    /** Returns the stored number of a high-water mark and locks its row, or an empty list if there is no row. */
    static List<Long> lockHighWaterMark(JdbcOperations jdbc, HighWaterMarkUpdate mark) {
        return mark.readStoredNumber(jdbc, " for update");
    }
}
