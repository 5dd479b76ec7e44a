package io.coordination.jdbc.internal.message;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.work.internal.Headers;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the statements of a publisher.
 *
 * @param logPrefix the schema of the log and a dot, if the publisher's connection needs it
 * @param outboxPrefix the same for the outbox
 */
public record MessageInserts(DurableTables tables, OutboxWriter outbox, String logPrefix, String outboxPrefix) {

    /** A statement stays well below the default packet size of MySQL and MariaDB. */
    public static final int MAX_BYTES = 1 << 20;

    /** Throws an exception unless the caller's connection reaches the tables that the instances read. */
    static MessageInserts on(Session caller, DurableTables tables, OutboxWriter outbox, String topic) {
        String outboxPrefix = outbox.requirePrefix(caller, topic);
        return new MessageInserts(
                tables,
                outbox,
                tables.location.requirePrefix(caller, OutboxWriter.describeRefusal(topic)),
                outboxPrefix);
    }

    String log() {
        return logPrefix + tables.log;
    }

    /** Returns one insert for the log, and one for the outbox if any message needs it. */
    public List<Sql> insertAll(Dialect dialect, List<NewMessage> messages) {
        return Stream.concat(Stream.of(insertIntoLog(dialect, messages)), insertIntoOutbox(dialect, messages).stream())
                .toList();
    }

    Sql insertIntoLog(Dialect dialect, List<NewMessage> messages) {
        List<List<Object>> rows = messages.stream()
                .map(message -> List.<Object>of(
                        message.row().key(),
                        tables.topicId(message.row().topic()),
                        message.row().owner().toString(),
                        message.number(),
                        OutboxWriter.encode(message.row().payload()),
                        Headers.of(message.row().headers()).toBase64()))
                .toList();
        return new Sql("insert into " + log()
                        + " (id, topic_id, sender, message_number, payload, headers, log_position, committed_at) ")
                .add(dialect.insertRows(rows, new Sql(", 0, ").add(dialect.statementTime())));
    }

    Optional<Sql> insertIntoOutbox(Dialect dialect, List<NewMessage> messages) {
        List<NewMessage> withRow =
                messages.stream().filter(NewMessage::hasOutboxRow).toList();
        return withRow.isEmpty()
                ? Optional.empty()
                : Optional.of(outbox.insertStatement(dialect, outboxPrefix, withRow));
    }
}
