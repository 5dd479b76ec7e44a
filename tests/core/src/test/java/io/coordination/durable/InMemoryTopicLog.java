package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.causal.Envelope;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox.Row;
import io.coordination.channel.Body;
import io.coordination.durable.InMemoryTables.CursorId;
import io.coordination.durable.InMemoryTables.LogRow;
import io.coordination.durable.InMemoryTables.OutboxRow;
import io.coordination.durable.InMemoryTables.TopicRows;
import io.coordination.work.internal.Headers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A log in {@link InMemoryTables}. */
final class InMemoryTopicLog implements TopicLog {

    private static final long DAY = TimeUnit.DAYS.toMicros(1);

    /** The highest message number that was copied from a sender. */
    private record HighWaterMark(long number, long seenAt) {}

    private final InMemoryTables tables;
    private final Map<ProcessId, Long> announcedAt = new HashMap<>();
    private final Map<Map.Entry<String, ProcessId>, HighWaterMark> marks = new HashMap<>();

    InMemoryTopicLog(InMemoryTables tables) {
        this.tables = tables;
    }

    @Override
    public AddedMessage add(ProcessId owner, String topic, Body payload, Runnable onCommit) {
        return add(owner, topic, payload, Headers.NONE, onCommit);
    }

    @Override
    public AddedMessage add(ProcessId owner, String topic, Body payload, Headers headers, Runnable onCommit) {

        return write(
                owner,
                topic,
                payload,
                headers,
                onCommit,
                stored -> tables.outboxRows.put(stored.row().key(), stored));
    }

    @Override
    public AddedMessage append(ProcessId owner, String topic, Body payload, Headers headers, Runnable onCommit) {
        return write(owner, topic, payload, headers, onCommit, stored -> {});
    }

    private AddedMessage write(
            ProcessId owner,
            String topic,
            Body payload,
            Headers headers,
            Runnable onCommit,
            Consumer<OutboxRow> outbox) {
        MessageId id = new MessageId(owner, tables.outbox.nextTimestamp());
        Row row = new Row("message " + id.number(), owner, null, topic, payload, headers);
        tables.transactions.write(() -> {
            outbox.accept(new OutboxRow(row, id.number(), true));
            tables.append(topic, new LogEntry(row.key(), 0, id, payload, null, headers));
        });

        Consumer<Boolean> onOutcome = isCommitted -> {
            if (isCommitted) {
                onCommit.run();
            }
        };
        if (tables.transactions.afterCompletion(onOutcome) == null) {
            onCommit.run();
        }
        return new AddedMessage(row, id);
    }

    @Override
    public void announce(ProcessId writer) {
        synchronized (tables) {
            announcedAt.put(writer, tables.now());
            announcedAt.values().removeIf(time -> time < tables.now() - DAY);
            marks.values().removeIf(mark -> mark.seenAt() < tables.now() - DAY);
        }
    }

    @Override
    public boolean accept(String topic, ProcessId sender, MessageId id, Body payload) {
        return accept(topic, sender, id, payload, Headers.NONE);
    }

    @Override
    public boolean accept(String topic, ProcessId sender, MessageId id, Body payload, Headers headers) {
        synchronized (tables) {
            if (Envelope.isDurable(id) && announcedAt.containsKey(sender)) {
                return false;
            }
            if (tables.outboxRows.values().stream()
                    .noneMatch(stored ->
                            stored.isLogged() && id.equals(stored.row().id()))) {
                appendOnce(topic, id, payload, headers);
            }
            return true;
        }
    }

    private void appendOnce(String topic, MessageId id, Body payload, Headers headers) {
        HighWaterMark mark = marks.get(Map.entry(topic, id.sender()));
        if (mark == null || mark.number() < id.number()) {
            marks.put(Map.entry(topic, id.sender()), new HighWaterMark(id.number(), tables.now()));
            tables.createTopic(topic);
            tables.append(topic, new LogEntry(topic + " " + id, 0, id, payload, null, headers));
        }
    }

    @Override
    public void adopt(ProcessId owner, Set<String> logOnlyTopics) {
        synchronized (tables) {
            tables.outbox.rowsOf(owner).stream()
                    .filter(stored -> !stored.isLogged())
                    .forEach(stored -> adopt(stored.row(), stored.writtenAt(), logOnlyTopics));
        }
    }

    private void adopt(Row row, long writtenAt, Set<String> logOnlyTopics) {
        if (row.id() == null) {
            tables.append(
                    row.topic(),
                    new LogEntry(
                            row.key(),
                            0,
                            new MessageId(row.owner(), writtenAt),
                            row.payload(),
                            null,
                            Headers.of(row.headers())));
        } else {
            appendOnce(row.topic(), row.id(), row.payload(), Headers.of(row.headers()));
        }
        if (logOnlyTopics.contains(row.topic())) {
            tables.outboxRows.remove(row.key());
        } else {
            tables.outboxRows.put(row.key(), new OutboxRow(row, writtenAt, true));
        }
    }

    @Override
    public int assignPositions(String topic, int maximum) {
        synchronized (tables) {
            TopicRows rows = tables.topic(topic);
            int count = rows.cursors.isEmpty() ? 0 : Math.min(maximum, rows.unsequenced.size());
            for (int i = 0; i < count; i++) {
                long position = rows.cursors
                        .compute(CursorId.HEAD, (id, head) -> head.withPosition(head.position() + 1))
                        .position();
                LogRow row = rows.unsequenced.remove();
                LogEntry entry = new LogEntry(
                        row.key(),
                        position,
                        row.entry().id(),
                        row.entry().payload(),
                        row.entry().redelivery(),
                        row.entry().headers());
                rows.log.put(position, new LogRow(row.committedAt(), entry));
            }
            return count;
        }
    }

    @Override
    public List<LogEntry> read(String topic, long after, int maximum) {
        return tables.atomically(() -> tables.topic(topic).log.tailMap(after, false).values().stream()
                .limit(maximum)
                .map(LogRow::entry)
                .toList());
    }

    @Override
    public Map<String, Long> findPositions(List<String> keys) {
        return tables.atomically(() -> tables.messages()
                .filter(row -> keys.contains(row.key()))
                .collect(Collectors.toMap(LogRow::key, row -> row.entry().position())));
    }

    @Override
    public OptionalLong findFirstPositionSince(String topic, long time) {
        return tables.atomically(() -> tables.topic(topic).log.values().stream()
                .filter(row -> row.committedAt() >= time)
                .mapToLong(row -> row.entry().position())
                .findFirst());
    }

    @Override
    public int deleteHandled(String topic, long upTo, int maximum) {
        synchronized (tables) {
            Cursor start = tables.topic(topic).cursors.get(CursorId.START);
            return start == null ? 0 : delete(topic, Math.min(upTo, start.position()), maximum);
        }
    }

    @Override
    public int delete(String topic, long upTo, int maximum) {
        synchronized (tables) {
            NavigableMap<Long, LogRow> handled = tables.topic(topic).log.headMap(upTo, true);
            int count = 0;
            while (count < maximum && handled.pollFirstEntry() != null) {
                count++;
            }
            return count;
        }
    }
}
