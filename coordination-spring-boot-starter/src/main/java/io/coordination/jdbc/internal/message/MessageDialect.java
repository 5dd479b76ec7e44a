package io.coordination.jdbc.internal.message;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.MariaDbBlock;
import io.coordination.jdbc.internal.dialect.MySqlDialect;
import io.coordination.jdbc.internal.dialect.PostgresDialect;
import io.coordination.jdbc.internal.dialect.Sql;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.RowMapperResultSetExtractor;

/** The statements of durable topics that differ between databases. */
sealed interface MessageDialect {

    static MessageDialect of(Dialect dialect) {
        if (dialect instanceof PostgresDialect) {
            return new Postgres(dialect);
        }
        return dialect instanceof MySqlDialect ? new MySql(dialect) : new Standard(dialect);
    }

    Dialect dialect();

    /**
     * Returns a single statement that assigns messages the positions after the head of their topic and advances the
     * head. The statement returns the number of messages, or no row if there are none. Returns null if this database
     * needs several statements.
     */
    default @Nullable Sql assignPositionsSql(
            JdbcOperations jdbc, String log, String cursors, String headId, Sql firstIds) {
        return null;
    }

    /** Runs an insert, and returns the addresses that {@link #updateOwnRows} needs, in the order of the ids. */
    default List<String> insertOwnRows(JdbcOperations jdbc, Sql insert, List<String> ids) {
        jdbc.update(insert.text(), insert.values());
        return ids;
    }

    /**
     * Updates rows that this transaction has inserted, and returns the ids of those that still exist. Under
     * {@code SERIALIZABLE}, that conflicts with no other transaction.
     */
    default List<String> updateOwnRows(
            JdbcOperations jdbc, String table, Sql assignment, List<String> ids, List<String> addresses) {
        Sql condition = new Sql(" where ").add(dialect().in("id", ids));
        Sql update = new Sql("update " + dialect().tableReferenceById(table) + " set ")
                .add(assignment)
                .add(condition);
        return jdbc.update(update.text(), update.values()) == ids.size()
                ? ids
                : dialect()
                        .query(
                                jdbc,
                                new Sql("select id from " + dialect().tableReferenceById(table)).add(condition),
                                (row, index) -> row.getString(1));
    }

    record Standard(Dialect dialect) implements MessageDialect {}

    record MySql(Dialect dialect) implements MessageDialect {

        /** A cursor reads without locks, whereas the subquery of an update would wait for the rows of open publishers. */
        @Override
        public @Nullable Sql assignPositionsSql(
                JdbcOperations jdbc, String log, String cursors, String headId, Sql firstIds) {
            if (!MySqlDialect.isMariaDb(jdbc)) {
                return null;
            }
            return MariaDbBlock.of(List.of(
                    new Sql("declare head_position, assigned bigint default 0"),
                    new Sql("select max(log_position) into head_position from " + cursors + " where id = ?", headId),
                    new Sql("if head_position is not null then for waiting in (")
                            .add(firstIds)
                            .add(") do set assigned = assigned + 1; update " + dialect.tableReferenceById(log)
                                    + " set log_position = head_position + assigned where id = waiting.id; end for")
                            .add(
                                    "; update " + cursors
                                            + " set log_position = head_position + assigned where id = ?; end if",
                                    headId),
                    new Sql("select assigned")));
        }
    }

    record Postgres(Dialect dialect) implements MessageDialect {

        /** Yields a time, and a transaction that is later than all that have read {@link Dialect#statementTime} before. */
        static final String WRITE_HORIZON =
                "select cast(extract(epoch from transaction_timestamp()) * 1000000 as bigint), txid_current()";

        static final String REPLACE_CURSOR =
                " on conflict (id) do update set log_position = excluded.log_position, seen_at = excluded.seen_at";

        /** Returns a condition that all transactions up to that of {@link #WRITE_HORIZON} have ended. */
        static Sql hasPassedWriteHorizon(long transaction) {
            return new Sql(
                    "(txid_snapshot_xmin(txid_current_snapshot()) > ? or txid_snapshot_xmax(txid_current_snapshot()) < ?)",
                    transaction,
                    transaction);
        }

        @Override
        public Sql assignPositionsSql(JdbcOperations jdbc, String log, String cursors, String headId, Sql firstIds) {
            return new Sql("with next as (select cast(array(")
                    .add(firstIds)
                    .add(
                            ") as text[]) as ids), numbered as (update " + log
                                    + " set log_position = (select log_position from " + cursors + " where id = ?)"
                                    + " + array_position((select ids from next), cast(id as text)) where id = any(cast((select ids from next) as text[])) returning 1)"
                                    + " update " + cursors
                                    + " set log_position = log_position + (select count(*) from numbered)"
                                    + " where id = ? and exists (select from numbered) returning (select count(*) from numbered)",
                            headId,
                            headId);
        }

        @Override
        public List<String> insertOwnRows(JdbcOperations jdbc, Sql insert, List<String> ids) {
            return jdbc.query(
                    insert.text() + " returning cast(ctid as text)", (row, index) -> row.getString(1), insert.values());
        }

        /** Finds the rows by their physical addresses, because a scan of the table or of an index takes predicate locks. */
        @Override
        public List<String> updateOwnRows(
                JdbcOperations jdbc, String table, Sql assignment, List<String> ids, List<String> addresses) {
            Sql update = new Sql("update " + table + " set ")
                    .add(assignment)
                    .add(" where ctid = any(cast(cast(? as text[]) as tid[])) and ", (Object)
                            addresses.toArray(String[]::new))
                    .add(dialect.in("id || ''", ids))
                    .add(" returning id");
            List<Sql> steps = dialect.usingIndexes(update);

            if (!dialect.canPipeline(jdbc)) {
                jdbc.execute(steps.get(0).text());
                List<String> updated = jdbc.query(update.text(), (row, index) -> row.getString(1), update.values());
                jdbc.execute(steps.get(2).text());
                return updated;
            }
            return queryAfterSetting(jdbc, new Sql("").addEach(steps, "; ", step -> step));
        }

        /** Runs several statements in one round trip, and returns the rows of the second. */
        private static List<String> queryAfterSetting(JdbcOperations jdbc, Sql statements) {
            return Objects.requireNonNull(jdbc.execute(statements.text(), (PreparedStatement statement) -> {
                new ArgumentPreparedStatementSetter(statements.values()).setValues(statement);
                statement.execute();
                statement.getMoreResults();
                try (ResultSet rows = statement.getResultSet()) {
                    return new RowMapperResultSetExtractor<>((row, index) -> row.getString(1)).extractData(rows);
                }
            }));
        }
    }
}
