package io.coordination.jdbc.internal.message;

import io.coordination.ProcessId;
import io.coordination.causal.Envelope;
import io.coordination.causal.MessageId;
import io.coordination.durable.LogEntry;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Copies messages into the topic log when their publishers did not write them there. A high-water mark per topic and
 * sender records the highest message number copied, so that each message is copied once. The mark changes only while
 * the topic's head row is locked.
 */
final class ForeignMessages {

    private static final long RETENTION = Sql.toMicros(Duration.ofDays(1));

    private final DurableTables tables;
    private final OutboxWriter outbox;

    /**
     * The scope of the cursor table rows that hold the high-water marks and the processes that write to the log. It is
     * separate from the scope of the cursors.
     */
    private final String scope;

    ForeignMessages(DurableTables tables, OutboxWriter outbox) {
        this.tables = tables;
        this.outbox = outbox;
        this.scope = tables.id();
    }

    void registerWriter(ProcessId writer) {
        tables.inTransaction(Commit.DURABLE, statements -> {
            storeMark(statements, "WRITER", "", writer.toString(), 0);
            Sql expiredRowsQuery = new Sql(
                    "select id from " + tables.cursor + " where scope_id = ? and seen_at < " + statements.dialect.now()
                            + " - ?" + statements.dialect.limit(1_000),
                    scope,
                    RETENTION);
            List<String> ids = statements.queryNow(expiredRowsQuery, DurableTables::mapString);
            if (!ids.isEmpty()) {
                statements.execute(statements.dialect.deleteByIds(tables.cursor, ids));
            }
            return true;
        });
    }

    boolean accept(String topic, ProcessId sender, LogEntry entry) {
        MessageId id = entry.id();
        boolean isDurable = Envelope.isDurable(id);
        if (isDurable && tables.runWithoutTransaction(statements -> readMark(statements, "", sender.toString())) >= 0) {
            return false;
        }
        return tables.runWithTopicLock(topic, tables.topicId(topic), statements -> {
            // An instance without the log may have taken over a message that is already in the log
            List<String> keys = statements.query(
                    new Sql(
                            "select id from " + outbox.table.name() + " where sender = ? and message_number = ?",
                            id.sender().toString(),
                            id.number()),
                    DurableTables::mapString);
            if (readMark(statements, topic, id.sender().toString()) < id.number()
                    && keys.stream().noneMatch(outbox.keys::isLogged)) {
                statements.execute(tables.appendSql(statements.dialect, tables.log, topic, entry));
                storeMark(statements, "SENDER", topic, id.sender().toString(), id.number());
            }
            return true;
        });
    }

    /**
     * The messages of one topic and sender in the outbox, with their highest number. The sender is null for unnumbered
     * messages.
     */
    private record OutboxBacklog(String topic, @Nullable String sender, long highestNumber) {}

    void adopt(ProcessId owner, Set<String> logOnlyTopics) {
        Sql backlogQuery = new Sql("select topic, sender, max(message_number) from " + outbox.table.name() + " where ")
                .add(unloggedCondition(owner))
                .add(" group by topic, sender order by topic, case when sender is null then 1 else 0 end, sender");
        List<OutboxBacklog> backlogs = tables.runInBulkTransaction(statements -> statements.query(
                backlogQuery, (row, index) -> new OutboxBacklog(row.getString(1), row.getString(2), row.getLong(3))));
        for (OutboxBacklog backlog : backlogs) {
            Function<Statements, Boolean> adoption = statements -> {
                adopt(statements, owner, backlog, logOnlyTopics);
                return true;
            };
            // Unnumbered messages have no high-water mark and there may be millions, so the topic is not locked while
            // they are copied
            if (backlog.sender() == null) {
                tables.runInBulkTransaction(adoption);
            } else {
                tables.runWithTopicLock(
                        backlog.topic(), tables.topicId(backlog.topic()), tables::runInBulkTransaction, adoption);
            }
        }
    }

    private void adopt(Statements statements, ProcessId owner, OutboxBacklog backlog, Set<String> logOnlyTopics) {
        String table = outbox.table.name();
        String sender = backlog.sender();
        long mark = sender == null ? -1 : readMark(statements, backlog.topic(), sender);
        Sql rows = unloggedCondition(owner)
                .add(" and topic = ? and ", backlog.topic())
                .add(
                        sender == null
                                ? new Sql("sender is null")
                                : new Sql("sender = ? and message_number <= ?", sender, backlog.highestNumber()));
        statements.execute(new Sql(
                        "insert into " + tables.log + " (" + DurableTables.LOG_COLUMNS + ") select id, ?, 0, ",
                        tables.topicId(backlog.topic()))
                .add(statements.dialect.statementTime())
                .add(
                        ", coalesce(sender, owner), coalesce(message_number, greatest(written_at, 1)), payload, headers from "
                                + table + " where ")
                .add(rows)
                .add(" and coalesce(message_number, 0) > ?", mark));
        // The owner may still be running and may have committed more messages in the meantime
        statements.execute((!logOnlyTopics.contains(backlog.topic())
                        ? new Sql("update " + table + " set id = ").add(outbox.keys.loggedKeyExpression())
                        : new Sql("delete from " + table))
                .add(" where ")
                .add(rows)
                .add(
                        " and (coalesce(message_number, 0) <= ? or exists (select 1 from " + tables.log
                                + " l where l.id = " + table + ".id))",
                        mark));
        if (sender != null && backlog.highestNumber() > mark) {
            storeMark(statements, "SENDER", backlog.topic(), sender, backlog.highestNumber());
        }
    }

    private Sql unloggedCondition(ProcessId owner) {
        return new Sql("owner = ? and application = ? and ", owner.toString(), outbox.table.application())
                .add(outbox.keys.unloggedCondition());
    }

    /** Returns the number stored for the topic and process, or -1 if there is no row. */
    private long readMark(Statements statements, String topic, String process) {
        Sql sql = new Sql("select log_position from " + tables.cursor + " where id = ?", tables.id(topic, process));
        return statements.queryNow(sql, DurableTables::mapLong).stream()
                .findFirst()
                .orElse(-1L);
    }

    private void storeMark(Statements statements, String kind, String topic, String process, long number) {
        String id = tables.id(topic, process);
        String now = statements.dialect.now();
        statements.execute(
                readMark(statements, topic, process) >= 0
                        ? new Sql(
                                "update " + tables.cursor + " set log_position = ?, seen_at = " + now + " where id = ?",
                                number,
                                id)
                        : new Sql(
                                tables.insertCursor + "values (?, ?, ?, ?, '', ?, ?, " + now + ")",
                                id,
                                scope,
                                kind,
                                topic,
                                process,
                                number));
    }
}
