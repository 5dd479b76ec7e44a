package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.causal.Outbox.Row;
import io.coordination.channel.Body;
import io.coordination.durable.InMemoryTables.OutboxRow;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** An outbox in {@link InMemoryTables}. */
final class InMemoryOutbox implements Outbox {

    private final InMemoryTables tables;
    private final AtomicLong timestamps = new AtomicLong();
    private volatile long size;

    InMemoryOutbox(InMemoryTables tables) {
        this.tables = tables;
    }

    @Override
    public Row add(ProcessId owner, String topic, Body payload) {
        return add(owner, topic, payload, Map.of());
    }

    @Override
    public Row add(ProcessId owner, String topic, Body payload, Map<String, String> headers) {
        long writtenAt = nextTimestamp();
        Row row = new Row("message " + writtenAt, owner, null, topic, payload, headers);
        tables.transactions.write(() -> tables.outboxRows.put(row.key(), new OutboxRow(row, writtenAt, false)));
        return row;
    }

    long nextTimestamp() {
        return timestamps.incrementAndGet();
    }

    @Override
    public Set<String> claim(List<Row> messages, ProcessId owner, List<MessageId> ids) {
        return tables.atomically(() -> {
            Set<String> claimed = new HashSet<>();
            for (int i = 0; i < messages.size(); i++) {
                Row read = messages.get(i);
                Row next = new Row(read.key(), owner, ids.get(i), read.topic(), read.payload(), read.headers());
                OutboxRow stored = tables.outboxRows.get(read.key());
                if (stored != null && List.of(read, next).contains(stored.row())) {
                    tables.outboxRows.put(read.key(), new OutboxRow(next, stored.writtenAt(), stored.isLogged()));
                    claimed.add(read.key());
                }
            }
            return claimed;
        });
    }

    @Override
    public void remove(Collection<String> keys) {
        synchronized (tables) {
            keys.forEach(tables.outboxRows::remove);
        }
    }

    @Override
    public Map<ProcessId, Long> owners() {
        List<OutboxRow> rows = rows();
        size = rows.size();
        return rows.stream().collect(Collectors.toMap(row -> row.row().owner(), OutboxRow::writtenAt, Math::min));
    }

    @Override
    public Set<ProcessId> senders() {
        return rows().stream()
                .map(stored -> stored.row().id())
                .filter(Objects::nonNull)
                .map(MessageId::sender)
                .collect(Collectors.toSet());
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public List<Row> first(ProcessId owner, int limit) {
        return rowsOf(owner).stream().limit(limit).map(OutboxRow::row).toList();
    }

    /** Returns the rows of a process in the order in which they are sent. */
    List<OutboxRow> rowsOf(ProcessId owner) {
        Comparator<MessageId> idOrder =
                Comparator.comparing((MessageId id) -> id.sender().toString()).thenComparingLong(MessageId::number);
        return rows().stream()
                .filter(stored -> stored.row().owner().equals(owner))
                .sorted(Comparator.comparing((OutboxRow stored) -> stored.row().id(), Comparator.nullsLast(idOrder))
                        .thenComparingLong(OutboxRow::writtenAt))
                .toList();
    }

    private List<OutboxRow> rows() {
        return tables.atomically(() -> List.copyOf(tables.outboxRows.values()));
    }
}
