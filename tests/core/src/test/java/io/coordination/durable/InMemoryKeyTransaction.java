package io.coordination.durable;

import io.coordination.durable.InMemoryTables.CursorId;
import io.coordination.durable.InMemoryTables.ListenerRows;
import io.coordination.durable.InMemoryTables.LogRow;
import io.coordination.durable.InMemoryTables.TopicRows;
import io.coordination.durable.KeyTransaction.KeyRow;
import io.coordination.durable.internal.Gap;
import io.coordination.durable.internal.Scan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A transaction on the keys of one listener. The caller must hold the monitor of the tables. */
final class InMemoryKeyTransaction implements KeyTransaction {

    private final InMemoryTables tables;
    private final ListenerName listener;
    private final TopicRows topic;
    private final ListenerRows rows;
    private final List<Runnable> writes = new ArrayList<>();

    InMemoryKeyTransaction(InMemoryTables tables, ListenerName listener) {
        this.tables = tables;
        this.listener = listener;
        this.topic = tables.topic(listener.topic());
        this.rows = tables.listener(listener);
    }

    @Override
    public Snapshot begin(List<String> keys, int earliest, int messages) {
        return begin(keys, earliest, messages, Scan.NONE);
    }

    @Override
    public Snapshot begin(List<String> keys, int earliest, int messages, Scan scan) {
        Cursor cursor = topic.cursors.get(CursorId.of(listener, ""));
        if (cursor == null) {
            throw new IllegalStateException("The listener \"" + listener.name() + "\" is not registered.");
        }
        return new Snapshot(
                tables.now(),
                keys.stream()
                        .filter(rows.keys::containsKey)
                        .map(key -> withFirstPosition(rows.keys.get(key)))
                        .toList(),
                rows.keys.values().stream()
                        .sorted(Comparator.comparingLong(KeyRow::dueAt))
                        .limit(earliest)
                        .map(this::withFirstPosition)
                        .toList(),
                readPage(cursor.position(), messages, scan));
    }

    private List<LogEntry> readPage(long cursor, int maximum, Scan scan) {
        Gap end = scan.tail();
        LogRow last = topic.log.get(end.to());
        boolean holds = cursor >= scan.from() && last != null && last.key().equals(end.lastKey());
        List<LogEntry> page = topic.log.tailMap(cursor, false).values().stream()
                .map(LogRow::entry)
                .filter(entry ->
                        !holds || entry.position() >= end.to() || scan.wanted().containsValue(entry.key()))
                .limit(maximum)
                .toList();
        tables.messagesPolled += page.size();
        return page;
    }

    private KeyRow withFirstPosition(KeyRow row) {
        long first = positionsOf(row.key()).findFirst().orElse(0L);
        return new KeyRow(
                row.key(), row.owner(), row.dueAt(), row.failedPosition(), row.attempts(), first, row.crashes());
    }

    private Stream<Long> positionsOf(String key) {
        return rows.deliveries.entrySet().stream()
                .filter(delivery -> delivery.getValue().equals(key))
                .map(Map.Entry::getKey);
    }

    @Override
    public StoredKeys read(List<String> candidateKeys, List<String> claimed, int deliveriesPerKey) {
        return new StoredKeys(
                candidateKeys.stream().filter(rows.keys::containsKey).collect(Collectors.toSet()),
                claimed.stream().collect(Collectors.toMap(key -> key, key -> firstMessages(key, deliveriesPerKey))));
    }

    private List<LogEntry> firstMessages(String key, int maximum) {
        return positionsOf(key)
                .limit(maximum)
                .map(topic.log::get)
                .filter(Objects::nonNull)
                .map(LogRow::entry)
                .toList();
    }

    @Override
    public void write(long cursor, Map<Long, String> deliveries, List<KeyRow> put, List<String> delete) {
        writes.add(() -> {
            if (cursor > 0) {
                topic.cursors.compute(CursorId.of(listener, ""), (id, stored) -> stored.withPosition(cursor));
            }
            rows.deliveries.putAll(deliveries);
            delete.forEach(rows.keys::remove);
            put.forEach(row -> rows.keys.put(row.key(), row));
        });
    }

    void commit() {
        writes.forEach(Runnable::run);
    }
}
