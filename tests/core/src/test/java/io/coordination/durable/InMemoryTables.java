package io.coordination.durable;

import io.coordination.causal.Outbox.Row;
import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.InMemoryTables.ListenerRows;
import io.coordination.durable.InMemoryTables.LogRow;
import io.coordination.durable.InMemoryTables.OutboxRow;
import io.coordination.durable.InMemoryTables.TopicRows;
import io.coordination.durable.KeyTransaction.KeyRow;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The tables of durable topics and of the outbox, in memory. The ports access them while they hold this object's
 * monitor, so each call is atomic.
 */
final class InMemoryTables {

    /** @param isLogged whether the message is also in the log */
    record OutboxRow(Row row, long writtenAt, boolean isLogged) {}

    /** A message in the log. Its position is 0 until one is assigned. */
    record LogRow(long committedAt, LogEntry entry) {
        String key() {
            return entry.key();
        }
    }

    static final class TopicRows {
        final Deque<LogRow> unsequenced = new ArrayDeque<>();
        final NavigableMap<Long, LogRow> log = new TreeMap<>();

        /** The cursors, in creation order. Empty until the topic is created. */
        final Map<CursorId, Cursor> cursors = new LinkedHashMap<>();

        Stream<LogRow> messages() {
            return Stream.concat(log.values().stream(), unsequenced.stream());
        }
    }

    static final class ListenerRows {
        /** The key of each delivery, by position. */
        final NavigableMap<Long, String> deliveries = new TreeMap<>();

        final Map<String, KeyRow> keys = new TreeMap<>();
    }

    /** @param kind null unless the listener and the node do not identify the cursor */
    record CursorId(Kind kind, String listener, String node) {

        static final CursorId HEAD = new CursorId(Kind.HEAD, "", "");

        static final CursorId START = new CursorId(null, "", "");

        static CursorId of(Cursor cursor) {
            return cursor.kind() == Kind.HEAD || cursor.kind() == Kind.PAUSE
                    ? new CursorId(cursor.kind(), cursor.listener(), "")
                    : new CursorId(null, cursor.listener(), cursor.node());
        }

        static CursorId of(ListenerName listener, String node) {
            return new CursorId(null, listener.name(), node);
        }
    }

    final InMemoryTransactions transactions = new InMemoryTransactions(this);
    final Map<String, OutboxRow> outboxRows = new LinkedHashMap<>();
    final Map<String, TopicRows> topics = new TreeMap<>();
    final InMemoryOutbox outbox = new InMemoryOutbox(this);
    final DurableStore store = new DurableStore(
            new InMemoryTopicLog(this),
            new InMemoryCursors(this),
            new InMemoryDeliveries(this),
            new InMemoryDeadLetters(this),
            new InMemoryListenerTypes());

    /** The number of messages that all polls have read from the log. */
    long messagesPolled;

    private final Map<ListenerName, ListenerRows> listeners = new HashMap<>();
    private final LongSupplier clock;

    /** @param clock the database clock, in microseconds */
    InMemoryTables(LongSupplier clock) {
        this.clock = clock;
    }

    long now() {
        return clock.getAsLong();
    }

    synchronized <T> T atomically(Supplier<T> statements) {
        return statements.get();
    }

    TopicRows topic(String topic) {
        return topics.computeIfAbsent(topic, unused -> new TopicRows());
    }

    ListenerRows listener(ListenerName listener) {
        return listeners.computeIfAbsent(listener, unused -> new ListenerRows());
    }

    /** Creates the head and the start of a topic, unless they exist. */
    TopicRows createTopic(String topic) {
        TopicRows rows = topic(topic);
        if (rows.cursors.isEmpty()) {
            Stream.of(Kind.HEAD, Kind.START)
                    .map(kind -> new Cursor(kind, topic, "", "", 0, now()))
                    .forEach(cursor -> rows.cursors.put(CursorId.of(cursor), cursor));
        }
        return rows;
    }

    /** Adds a message to the log, without assigning it a position. */
    void append(String topic, LogEntry entry) {
        topic(topic).unsequenced.add(new LogRow(now(), entry));
    }

    boolean hasAtItsPosition(String topic, LogEntry entry) {
        LogRow row = topic(topic).log.get(entry.position());
        return row != null && row.key().equals(entry.key());
    }

    Stream<LogRow> messages() {
        return topics.values().stream().flatMap(TopicRows::messages);
    }

    /** Returns whether no messages, deliveries or keys remain. */
    synchronized boolean isEmpty() {
        return outboxRows.isEmpty()
                && topics.values().stream().allMatch(rows -> rows.log.isEmpty() && rows.unsequenced.isEmpty())
                && listeners.values().stream().allMatch(rows -> rows.deliveries.isEmpty() && rows.keys.isEmpty());
    }
}
