package io.coordination.jdbc.internal.message;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.channel.Body;
import io.coordination.durable.LogEntry;
import io.coordination.durable.TopicLog;
import io.coordination.durable.TopicLog.AddedMessage;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.work.internal.Headers;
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
public final class JdbcTopicLog implements TopicLog {

    private final DurableTables tables;
    private final OutboxWriter outbox;
    private final ForeignMessages foreignMessages;

    public JdbcTopicLog(DurableTables tables, OutboxWriter outbox) {
        this.tables = tables;
        this.outbox = outbox;
        this.foreignMessages = new ForeignMessages(tables, outbox);
    }

    @Override
    public AddedMessage add(ProcessId owner, String topic, Body payload, Runnable onCommit) {
        return add(owner, topic, payload, Headers.NONE, onCommit);
    }

    @Override
    public AddedMessage add(ProcessId owner, String topic, Body payload, Headers headers, Runnable onCommit) {

        return write(outbox.newMessage(owner, topic, payload, headers, true), onCommit);
    }

    @Override
    public AddedMessage append(ProcessId owner, String topic, Body payload, Headers headers, Runnable onCommit) {
        return write(outbox.newMessage(owner, topic, payload, headers, false), onCommit);
    }

    private AddedMessage write(NewMessage message, Runnable onCommit) {
        String topic = message.row().topic();
        boolean inTransaction = outbox.requireWritable(topic);
        outbox.translateErrors(() -> {
            // Before the caller's connection is taken, because these lookups may need another one
            outbox.prepareInsert();
            tables.location.prepare();
            return true;
        });
        if (inTransaction) {
            outbox.translateErrors(() -> outbox.transaction.runInside(jdbc -> {
                TransactionMessages.of(MessageInserts.on(jdbc, tables, outbox, topic))
                        .add(jdbc, message, onCommit);
                return true;
            }));
        } else {
            outbox.translateErrors(() -> outbox.transaction.runOutside(jdbc -> insertAlone(jdbc, message)));
            onCommit.run();
        }
        return new AddedMessage(
                message.row(), new MessageId(message.row().owner(), message.number()), message.isUndone()::get);
    }

    private boolean insertAlone(Session jdbc, NewMessage message) {
        List<Sql> inserts = MessageInserts.on(
                        jdbc, tables, outbox, message.row().topic())
                .insertAll(jdbc.dialect(), List.of(message));
        if (inserts.size() == 1) {
            return jdbc.update(inserts.get(0).text(), inserts.get(0).values()) == 1;
        }
        return Statements.runInTransaction(jdbc, dialect -> List.of("begin"), statements -> {
            inserts.forEach(statements::execute);
            return true;
        });
    }

    @Override
    public void announce(ProcessId writer) {
        foreignMessages.registerWriter(writer);
    }

    @Override
    public boolean accept(String topic, ProcessId sender, MessageId id, Body payload) {
        return accept(topic, sender, id, payload, Headers.NONE);
    }

    @Override
    public boolean accept(String topic, ProcessId sender, MessageId id, Body payload, Headers headers) {
        return foreignMessages.accept(
                topic, sender, new LogEntry(tables.id(topic, id.toString()), 0, id, payload, null, headers));
    }

    @Override
    public void adopt(ProcessId owner, Set<String> onlyLogged) {
        foreignMessages.adopt(owner, onlyLogged);
    }

    /** Urgent, because no message is delivered until it is sequenced. */
    @Override
    public int assignPositions(String topic, int maximum) {
        return tables.inUrgentTransaction(
                        statements -> new Sequencer(tables).assignPositions(statements, topic, maximum))
                .getAsInt();
    }

    @Override
    public List<LogEntry> read(String topic, long after, int maximum) {
        return tables.runWithoutTransaction(statements -> statements.query(
                readSql(statements.dialect, tables, topic, new Sql("?", after), maximum), DurableTables::mapLogEntry));
    }

    static Sql readSql(Dialect dialect, DurableTables tables, String topic, Sql after, int maximum) {
        return new Sql(
                        "select " + DurableTables.ENTRY_COLUMNS + " from " + tables.log
                                + " l where l.topic_id = ? and l.log_position > ",
                        tables.topicId(topic))
                .add(after)
                .add(" order by l.topic_id, l.log_position" + dialect.limit("?"), maximum);
    }

    @Override
    public Map<String, Long> findPositions(List<String> keys) {
        if (keys.isEmpty()) {
            return Map.of();
        }
        List<Map.Entry<String, Long>> found = tables.runWithoutTransaction(statements -> statements.query(
                new Sql("select id, log_position from " + tables.log + " where ")
                        .add(statements.dialect.in("id", keys)),
                (row, index) -> Map.entry(row.getString(1), row.getLong(2))));
        return found.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public OptionalLong findFirstPositionSince(String topic, long time) {
        String topicId = tables.topicId(topic);
        List<Long> first = tables.runWithoutTransaction(statements -> statements.query(
                new Sql(
                                "select log_position from " + tables.log
                                        + " where topic_id = ? and log_position > 0 and committed_at >= ?",
                                topicId,
                                time)
                        .add(tables.floors.fromPosition(statements.dialect, "log_position", new Sql("?", topicId)))
                        .add(" order by topic_id, log_position" + statements.dialect.limit(1)),
                DurableTables::mapLong));
        return first.stream().mapToLong(Long::longValue).findFirst();
    }

    @Override
    public int delete(String topic, long upTo, int maximum) {
        return delete(topic, new Sql("log_position <= ?", upTo), maximum);
    }

    @Override
    public int deleteHandled(String topic, long upTo, int maximum) {
        return delete(
                topic,
                new Sql(
                        "log_position <= ? and log_position <= (select c.log_position from " + tables.cursor
                                + " c where c.id = ?)",
                        upTo,
                        tables.startId(topic)),
                maximum);
    }

    /** Deletes by id: on MariaDB and MySQL, a range delete would wait for an adjacent uncommitted row. */
    private int delete(String topic, Sql condition, int maximum) {
        Function<Dialect, Sql> selectIds = dialect -> new Sql(
                        "select id from " + tables.log + " where topic_id = ? and log_position > 0 and ",
                        tables.topicId(topic))
                .add(condition)
                .add(tables.floors.fromPosition(dialect, "log_position", new Sql("?", tables.topicId(topic))))
                .add(" order by topic_id, log_position" + dialect.limit("?"), maximum);
        return tables.inTransaction(Commit.MAY_BE_LOST, statements -> {
            List<String> ids = statements.queryNow(selectIds.apply(statements.dialect), DurableTables::mapString);
            if (!ids.isEmpty()) {
                statements.execute(statements.dialect.deleteByIds(tables.log, ids));
            }
            return ids.size();
        });
    }
}
