package io.coordination.jdbc.internal.message;

import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import java.util.List;
import java.util.function.IntSupplier;

/** Assigns positions to the committed messages of a topic, under the lock of the row that stores its last position. */
record Sequencer(DurableTables tables) {

    /** Returns the number of messages, which is known once the statements have been sent. */
    IntSupplier assignPositions(Statements statements, String topic, int maximum) {
        Dialect dialect = statements.dialect;
        String topicId = tables.topicId(topic);
        Sql selectUnsequencedIds = new Sql(
                        "select id from " + tables.log + " where topic_id = ? and log_position = 0", topicId)
                .add(tables.floors.fromTime(dialect, "committed_at", new Sql("?", topicId)))
                .add(" order by topic_id, log_position, committed_at, message_number" + dialect.limit("?"), maximum);
        List<Long> head = tables.lockCursor(statements, topicId);
        Sql singleStatement = statements.ask(jdbc -> MessageDialect.of(dialect)
                .assignPositionsSql(jdbc, tables.log, tables.cursor, topicId, selectUnsequencedIds));
        if (singleStatement != null) {
            List<Long> count = statements.query(singleStatement, DurableTables::mapLong);
            return () -> count.isEmpty() ? 0 : Math.toIntExact(count.get(0));
        }
        List<String> ids = statements.queryNow(selectUnsequencedIds, DurableTables::mapString);
        if (ids.isEmpty() || head.isEmpty()) {
            return () -> 0;
        }
        statements.execute(
                new Sql("update " + dialect.tableReferenceById(tables.log) + " set log_position = ? + ", head.get(0))
                        .add(dialect.positionIn("id", ids))
                        .add(" where ")
                        .add(dialect.in("id", ids)));
        statements.execute(new Sql(
                "update " + tables.cursor + " set log_position = ? where id = ?", head.get(0) + ids.size(), topicId));
        return ids::size;
    }
}
