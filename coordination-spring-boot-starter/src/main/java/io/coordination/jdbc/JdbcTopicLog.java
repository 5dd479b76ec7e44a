package io.coordination.jdbc;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Body;
import io.coordination.durable.LogEntry;
import io.coordination.durable.TopicLog;
import io.coordination.durable.TopicLog.Added;
import io.coordination.jdbc.ConnectionPool.Purpose;
import io.coordination.jdbc.Dialect.Commit;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Stores the log of durable topics in a table. A row has position 0 until it is sequenced, that is, until it is
 * assigned its position in the log. Sequencing locks the row that stores the topic's last position.
 */
final class JdbcTopicLog implements TopicLog {

    private final DurableTables tables;
    private final JdbcOutbox outbox;
    private final ForeignMessages foreignMessages;

    JdbcTopicLog(DurableTables tables, JdbcOutbox outbox) {
        this.tables = tables;
        this.outbox = outbox;
        this.foreignMessages = new ForeignMessages(tables, outbox);
    }

    @Override
    public Added add(ProcessId owner, String topic, Body payload, Runnable committed) {
        boolean inTransaction = outbox.requireWritable(topic);
        long number = outbox.nextTime();
        Outbox.Row row = new Outbox.Row(outbox.keys.newLoggedKey(number), owner, null, topic, payload);
        MessageId id = new MessageId(owner, number);
        Function<Statements, Boolean> write = statements -> {
            statements.execute(outbox.insert(row, number));
            statements.execute(tables.append(statements.dialect, row.key(), topic, id, payload, null));
            return true;
        };
        boolean unused = outbox.translateErrors(() -> inTransaction
                ? outbox.transaction.runInside(jdbc -> {
                    Statements statements = new Statements(jdbc);
                    boolean written = write.apply(statements);
                    statements.send();
                    return written;
                })
                : outbox.transaction.runOutside(
                        jdbc -> Statements.inTransaction(jdbc, dialect -> List.of("begin"), write)));
        if (inTransaction) {
            CommitTime.of(tables, outbox.transaction).add(row.key(), topic, committed);
        } else {
            committed.run();
        }
        return new Added(row, id);
    }

    @Override
    public void announce(ProcessId writer) {
        foreignMessages.announce(writer);
    }

    @Override
    public boolean accept(String topic, ProcessId sender, MessageId id, Body payload) {
        return foreignMessages.accept(topic, sender, id, payload);
    }

    @Override
    public void adopt(ProcessId owner, Set<String> onlyLogged) {
        foreignMessages.adopt(owner, onlyLogged);
    }

    /**
     * Uses the connection that is reserved for lease renewals, because no message is delivered until it is sequenced.
     */
    @Override
    public int sequence(String topic, int maximum) {
        String topicId = tables.topicId(topic);
        Sql firstIds = new Sql(
                "select id from " + tables.log + " where topic_id = ? and log_position = 0"
                        + " order by topic_id, log_position, committed_at, message_number limit ?",
                topicId,
                maximum);
        List<Long> count = tables.transaction(Purpose.RENEWAL, Commit.DURABLE, statements -> {
            List<Long> head = tables.lock(statements, topicId);
            Sql singleStatement = statements.dialect.sequence(tables.log, tables.cursor, topicId, firstIds);
            if (singleStatement != null) {
                return statements.query(singleStatement, DurableTables::number);
            }
            List<String> ids = statements.queryNow(firstIds, DurableTables::text);
            return ids.isEmpty() || head.isEmpty() ? List.of() : List.of(number(statements, topicId, head.get(0), ids));
        });
        return count.isEmpty() ? 0 : Math.toIntExact(count.get(0));
    }

    private long number(Statements statements, String topicId, long head, List<String> ids) {
        Dialect dialect = statements.dialect;
        statements.execute(new Sql("update " + dialect.byId(tables.log) + " set log_position = ? + ", head)
                .add(dialect.positionIn("id", ids))
                .add(" where ")
                .add(dialect.in("id", ids)));
        statements.execute(
                new Sql("update " + tables.cursor + " set log_position = ? where id = ?", head + ids.size(), topicId));
        return ids.size();
    }

    @Override
    public List<LogEntry> read(String topic, long after, int maximum) {
        return tables.withoutTransaction(statements ->
                statements.query(read(tables, topic, new Sql("?", after), maximum), DurableTables::entry));
    }

    static Sql read(DurableTables tables, String topic, Sql after, int maximum) {
        return new Sql(
                        "select " + DurableTables.ENTRY_COLUMNS + " from " + tables.log
                                + " l where l.topic_id = ? and l.log_position > ",
                        tables.topicId(topic))
                .add(after)
                .add(" order by l.topic_id, l.log_position limit ?", maximum);
    }

    @Override
    public Map<String, Long> positions(List<String> keys) {
        if (keys.isEmpty()) {
            return Map.of();
        }
        List<Map.Entry<String, Long>> found = tables.withoutTransaction(statements -> statements.query(
                new Sql("select id, log_position from " + tables.log + " where ")
                        .add(statements.dialect.in("id", keys)),
                (row, index) -> Map.entry(row.getString(1), row.getLong(2))));
        return found.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public OptionalLong firstSince(String topic, long time) {
        Sql sql = new Sql(
                "select log_position from " + tables.log
                        + " where topic_id = ? and log_position > 0 and committed_at >= ?"
                        + " order by topic_id, log_position limit 1",
                tables.topicId(topic),
                time);
        return tables.withoutTransaction(statements -> statements.query(sql, DurableTables::number)).stream()
                .mapToLong(Long::longValue)
                .findFirst();
    }

    /** Deletes by id: on MariaDB and MySQL, a range delete would wait for an adjacent uncommitted row. */
    @Override
    public int delete(String topic, long upTo, int maximum) {
        Sql find = new Sql(
                "select id from " + tables.log + " where topic_id = ? and log_position > 0 and log_position <= ?"
                        + " order by topic_id, log_position limit ?",
                tables.topicId(topic),
                upTo,
                maximum);
        return tables.transaction(Commit.MAY_BE_LOST, statements -> {
            List<String> ids = statements.queryNow(find, DurableTables::text);
            if (!ids.isEmpty()) {
                statements.execute(DurableTables.delete(statements.dialect, tables.log, ids));
            }
            return ids.size();
        });
    }
}
