package io.coordination.jdbc.internal.message;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.MariaDbBlock;
import io.coordination.jdbc.internal.dialect.MySqlDialect;
import io.coordination.jdbc.internal.dialect.PostgresDialect;
import io.coordination.jdbc.internal.dialect.Sql;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;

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

    /** Adds an insert of one row. The result gets the address that {@link #updateOwnRows} needs. */
    default List<String> insertOwnRow(Statements statements, Sql insert, String id) {
        statements.execute(insert);
        return List.of(id);
    }

    /**
     * Adds an update of rows that this transaction has inserted. The result gets the ids of those that still exist. Under
     * {@code SERIALIZABLE}, that conflicts with no other transaction.
     */
    default List<String> updateOwnRows(
            Statements statements, String table, Sql assignment, List<String> ids, List<String> addresses) {
        Sql condition = new Sql(" where ").add(dialect().in("id", ids));
        AtomicInteger count = statements.count(new Sql("update " + dialect().tableReferenceById(table) + " set ")
                .add(assignment)
                .add(condition));
        Session jdbc = statements.flush();
        return count.get() == ids.size()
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
        public List<String> insertOwnRow(Statements statements, Sql insert, String id) {
            return statements.query(insert.add(" returning cast(ctid as text)"), (row, index) -> row.getString(1));
        }

        /** Finds the rows by their physical addresses, because a scan of the table or of an index takes predicate locks. */
        @Override
        public List<String> updateOwnRows(
                Statements statements, String table, Sql assignment, List<String> ids, List<String> addresses) {
            Sql update = new Sql("update " + table + " set ")
                    .add(assignment)
                    .add(" where ctid = any(cast(cast(? as text[]) as tid[])) and ", (Object)
                            addresses.toArray(String[]::new))
                    .add(dialect.in("id || ''", ids))
                    .add(" returning id");
            List<Sql> steps = dialect.usingIndexes(update);

            statements.execute(steps.get(0));
            List<String> updated = statements.query(update, (row, index) -> row.getString(1));
            statements.execute(steps.get(2));
            return updated;
        }
    }
}
