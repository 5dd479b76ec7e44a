package io.coordination.jdbc.internal.timer;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.durable.internal.TimerTopics;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.message.DurableTables;
import io.coordination.jdbc.internal.message.MessageInserts;
import io.coordination.jdbc.internal.message.NewMessage;
import io.coordination.jdbc.internal.message.OutboxWriter;
import io.coordination.work.internal.Headers;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;

/** Moves due timers into the log. */
record TimerFiring(DurableTables tables, OutboxWriter outbox) {

    private static final int BATCH_SIZE = 128;

    private record DueTimer(String id, NewMessage message, Duration lateness) {}

    /** See {@link TimerStore#fire}. */
    List<TimerTopics.FiredMessage> fire(ProcessId sender, long from, Predicate<String> needsBroadcast) {
        List<DueTimer> fired = tables.inReadCommittedTransaction(statements -> {
            Dialect dialect = statements.dialect;
            Sql lockMark = tables.timerMark.selectSql().add(dialect.forUpdateSkipLocked());
            if (!statements.hasRow(lockMark)) {
                return List.of();
            }
            List<DueTimer> due =
                    statements.queryNow(lockDueSql(dialect, from), (row, index) -> read(row, sender, needsBroadcast));
            if (!due.isEmpty()) {
                statements.execute(dialect.deleteByIds(
                        tables.timer, due.stream().map(DueTimer::id).toList()));
                append(statements, due.stream().map(DueTimer::message).toList());
            }
            return due;
        });
        return fired.stream()
                .map(timer -> new TimerTopics.FiredMessage(
                        timer.message().row(),
                        new MessageId(sender, timer.message().number()),
                        timer.message().hasOutboxRow(),
                        timer.lateness()))
                .toList();
    }

    private Sql lockDueSql(Dialect dialect, long from) {
        String now = "(select " + dialect.now() + ")";
        return new Sql(
                "select id, topic, payload, headers, " + now + " - due_at from "
                        + dialect.tableReferenceBy(tables.timer, "scope_id")
                        + " where scope_id = ? and due_at >= ? and due_at <= " + now
                        + " order by scope_id, due_at, stamp" + dialect.limit(BATCH_SIZE)
                        + dialect.forUpdateSkipLocked(),
                tables.scope,
                from);
    }

    private DueTimer read(ResultSet row, ProcessId sender, Predicate<String> needsBroadcast) throws SQLException {
        String topic = row.getString(2);
        NewMessage message = outbox.newMessage(
                sender,
                topic,
                OutboxWriter.decode(row.getString(3)),
                Headers.fromBase64(row.getString(4)),
                needsBroadcast.test(topic));
        return new DueTimer(row.getString(1), message, Duration.of(row.getLong(5), ChronoUnit.MICROS));
    }

    private void append(Statements statements, List<NewMessage> messages) {
        MessageInserts inserts = new MessageInserts(tables, outbox, "", "");
        int first = 0;
        int bytes = 0;
        for (int i = 0; i < messages.size(); i++) {
            if (bytes >= MessageInserts.MAX_BYTES) {
                inserts.insertAll(statements.dialect, messages.subList(first, i))
                        .forEach(statements::execute);
                statements.send();
                first = i;
                bytes = 0;
            }
            bytes += messages.get(i).bytes();
        }
        inserts.insertAll(statements.dialect, messages.subList(first, messages.size()))
                .forEach(statements::execute);
    }
}
