package io.coordination.durable;

import io.coordination.durable.Cursors.Changes;
import io.coordination.durable.InMemoryTables.CursorId;
import io.coordination.durable.InMemoryTables.ListenerRows;
import io.coordination.durable.InMemoryTables.LogRow;
import io.coordination.durable.InMemoryTables.TopicRows;
import io.coordination.durable.KeyTransaction.KeyRow;
import io.coordination.durable.TopicProgress.PendingWork;
import io.coordination.durable.internal.Gap;
import io.coordination.durable.internal.UnsavedGap;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Cursors in {@link InMemoryTables}. */
record InMemoryCursors(InMemoryTables tables) implements Cursors {

    @Override
    public List<TopicProgress> queryProgress(String node, Collection<ListenerName> listeners) {
        synchronized (tables) {
            listeners.stream()
                    .flatMap(listener -> Stream.of(listener, new ListenerName(listener.topic(), "")))
                    .forEach(listener -> update(
                            listener,
                            node,
                            cursor -> new Cursor(
                                    cursor.kind(),
                                    cursor.topic(),
                                    cursor.listener(),
                                    node,
                                    cursor.position(),
                                    tables.now())));
            return tables.topics.keySet().stream()
                    .filter(topic -> !tables.topic(topic).cursors.isEmpty())
                    .map(this::progress)
                    .toList();
        }
    }

    private void update(ListenerName listener, String node, UnaryOperator<Cursor> change) {
        tables.topic(listener.topic())
                .cursors
                .computeIfPresent(CursorId.of(listener, node), (id, cursor) -> change.apply(cursor));
    }

    private TopicProgress progress(String topic) {
        TopicRows rows = tables.topic(topic);
        Map<String, PendingWork> pending = new HashMap<>();
        for (Cursor cursor : rows.cursors.values()) {
            if (cursor.isListener()) {
                pending.put(cursor.listener(), pendingWork(rowsOf(cursor)));
            }
        }
        return new TopicProgress(
                topic,
                tables.now(),
                List.copyOf(rows.cursors.values()),
                !rows.unsequenced.isEmpty(),
                firstPosition(rows.log),
                pending);
    }

    private ListenerRows rowsOf(Cursor listener) {
        return tables.listener(new ListenerName(listener.topic(), listener.listener()));
    }

    private static PendingWork pendingWork(ListenerRows rows) {
        return new PendingWork(
                firstPosition(rows.deliveries),
                rows.keys.values().stream().mapToLong(KeyRow::dueAt).min().orElse(Long.MAX_VALUE));
    }

    private static long firstPosition(NavigableMap<Long, ?> rows) {
        return rows.isEmpty() ? Long.MAX_VALUE : rows.firstKey();
    }

    @Override
    public Changes change(String topic, Function<TopicProgress, Changes> changeFunction) {
        synchronized (tables) {
            Map<CursorId, Cursor> cursors = tables.createTopic(topic).cursors;
            Changes changes = changeFunction.apply(progress(topic));
            changes.put()
                    .forEach(cursor -> cursors.merge(
                            CursorId.of(cursor), cursor, (stored, updated) -> advanced(updated, stored.position())));
            changes.delete().forEach(cursor -> cursors.remove(CursorId.of(cursor)));
            return changes;
        }
    }

    private static Cursor advanced(Cursor cursor, long position) {
        return cursor.withPosition(Math.max(cursor.position(), position));
    }

    @Override
    public void advance(ListenerName listener, String node, long position) {
        synchronized (tables) {
            update(listener, "", cursor -> advanced(cursor, position));
            update(listener, node, cursor -> advanced(cursor, position));
        }
    }

    @Override
    public void pass(List<UnsavedGap> gaps) {
        synchronized (tables) {
            Gap end = gaps.getFirst().gap();
            LogRow last = tables.topic(gaps.getFirst().listener().topic()).log.get(end.to());
            if (last != null && last.key().equals(end.lastKey())) {
                Cursors.super.pass(gaps);
            }
        }
    }

    @Override
    public Waiting deliveries(Cursor listener, long position) {
        return tables.atomically(() -> waiting(
                rowsOf(listener).deliveries.size(),
                tables.topic(listener.topic()).log.get(position)));
    }

    @Override
    public Waiting unsequenced(String topic) {
        return tables.atomically(() -> waiting(
                tables.topic(topic).unsequenced.size(),
                tables.topic(topic).unsequenced.peek()));
    }

    @Override
    public Waiting unhandled(TopicProgress earlier, Cursor listener) {
        return tables.atomically(() -> Cursors.super.unhandled(
                progress(listener.topic()),
                tables.topic(listener.topic()).cursors.getOrDefault(CursorId.of(listener), listener)));
    }

    private static Waiting waiting(long messages, LogRow oldest) {
        return new Waiting(messages, oldest == null ? 0 : oldest.committedAt());
    }
}
