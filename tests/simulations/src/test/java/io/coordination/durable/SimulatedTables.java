package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.channel.Body;
import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.Cursors.Changes;
import io.coordination.durable.KeyTransaction.KeyRow;
import io.coordination.durable.TopicProgress.PendingWork;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables of one topic with one once-per-application listener. Each call is atomic, like a transaction under the
 * listener's lock.
 */
final class SimulatedTables implements KeyTransaction {

    static final String TOPIC = "sales";
    static final String ONCE_LISTENER = "shipping";

    final NavigableMap<Long, LogEntry> log = new TreeMap<>();
    final NavigableMap<Long, String> deliveries = new TreeMap<>();
    final Map<String, KeyRow> keys = new TreeMap<>();

    /** The current time, in microseconds. */
    long now;

    long head;

    private final Map<String, Cursor> cursors = new TreeMap<>();

    LogEntry append(String payload) {
        LogEntry entry = new LogEntry(
                ++head,
                new MessageId(new ProcessId("web", 1), head),
                Body.of(payload.getBytes(StandardCharsets.UTF_8)),
                null);
        log.put(head, entry);
        return entry;
    }

    TopicProgress progress() {
        List<Cursor> allCursors = new ArrayList<>(cursors.values());
        allCursors.add(new Cursor(Kind.HEAD, TOPIC, "", "", head, 0));
        PendingWork pending = new PendingWork(
                deliveries.isEmpty() ? Long.MAX_VALUE : deliveries.firstKey(),
                keys.values().stream().mapToLong(KeyRow::dueAt).min().orElse(Long.MAX_VALUE));
        return new TopicProgress(
                TOPIC,
                now,
                allCursors,
                false,
                log.isEmpty() ? Long.MAX_VALUE : log.firstKey(),
                Map.of(ONCE_LISTENER, pending));
    }

    void apply(Changes changes) {
        changes.put()
                .forEach(cursor -> cursors.merge(
                        id(cursor.listener(), cursor.node()),
                        cursor,
                        (existing, updated) ->
                                updated.withPosition(Math.max(existing.position(), updated.position()))));
        changes.delete().forEach(cursor -> cursors.remove(id(cursor.listener(), cursor.node())));
    }

    /** Records a heartbeat, and returns whether the instance is still registered. */
    boolean recordHeartbeat(String listener, String node) {
        return cursors.computeIfPresent(
                        id(listener, node),
                        (id, existing) -> new Cursor(existing.kind(), TOPIC, listener, node, existing.position(), now))
                != null;
    }

    void advance(String listener, String node, long position) {
        Stream.of("", node)
                .forEach(cursorNode -> cursors.computeIfPresent(
                        id(listener, cursorNode),
                        (id, existing) -> existing.withPosition(Math.max(existing.position(), position))));
    }

    private static String id(String listener, String node) {
        return listener + "/" + node;
    }

    @Override
    public Snapshot begin(List<String> requestedKeys, int maxKeys, int maxMessages) {
        return new Snapshot(
                now,
                requestedKeys.stream()
                        .filter(keys::containsKey)
                        .map(key -> withFirstPosition(keys.get(key)))
                        .toList(),
                keys.values().stream()
                        .sorted(Comparator.comparingLong(KeyRow::dueAt))
                        .limit(maxKeys)
                        .map(this::withFirstPosition)
                        .toList(),
                log.tailMap(cursors.get(id(ONCE_LISTENER, "")).position(), false).values().stream()
                        .limit(maxMessages)
                        .toList());
    }

    private KeyRow withFirstPosition(KeyRow row) {
        return new KeyRow(
                row.key(),
                row.owner(),
                row.dueAt(),
                row.failedPosition(),
                row.attempts(),
                positionsOf(row.key()).findFirst().orElse(0L));
    }

    private Stream<Long> positionsOf(String key) {
        return deliveries.entrySet().stream()
                .filter(delivery -> delivery.getValue().equals(key))
                .map(Map.Entry::getKey);
    }

    @Override
    public StoredKeys read(List<String> candidateKeys, List<String> claimed, int deliveriesPerKey) {
        return new StoredKeys(
                candidateKeys.stream().filter(keys::containsKey).collect(Collectors.toSet()),
                claimed.stream()
                        .collect(Collectors.toMap(
                                key -> key,
                                key -> positionsOf(key)
                                        .limit(deliveriesPerKey)
                                        .map(log::get)
                                        .toList())));
    }

    @Override
    public void write(long cursor, Map<Long, String> added, List<KeyRow> rowsToPut, List<String> keysToDelete) {
        advance(ONCE_LISTENER, "", cursor);
        deliveries.putAll(added);
        keysToDelete.forEach(keys::remove);
        rowsToPut.forEach(row -> keys.put(row.key(), row));
    }
}
