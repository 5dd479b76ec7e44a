package io.coordination.durable.internal;

import io.coordination.durable.Cursor;
import io.coordination.durable.DurableStore;
import io.coordination.durable.ListenerName;
import io.coordination.durable.LogEntry;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.durable.TopicProgress;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the messages and dead letters of all durable topics page by page. Thread-safe. Each method blocks. */
public record TopicReader(Supplier<List<TopicProgress>> progress, DurableStore store) {

    /** Returns an empty list if the tables are missing. The other methods must not be called then. */
    public List<TopicProgress> topics() {
        return progress.get();
    }

    /** @param last the end of the previous page; null for the oldest dead letters */
    public List<StoredDeadLetter> deadLettersAfter(@Nullable StoredDeadLetter last, int maximum) {
        return store.deadLetters().listAfter(last, maximum);
    }

    /** @param last the end of the previous page; null for the oldest messages that the topic retains */
    public List<LogEntry> messagesAfter(TopicProgress topic, @Nullable LogEntry last, int maximum) {
        long after = last == null ? topic.cursor(Cursor.Kind.START).position() : last.position();
        return store.log().read(topic.topic(), after, maximum);
    }

    /** Returns the names of the listeners that have the message in their backlog. */
    public List<String> pendingListeners(TopicProgress topic, LogEntry entry) {
        LogEntry.Redelivery redelivery = entry.redelivery();
        return topic.cursors().stream()
                .filter(Cursor::isListener)
                .filter(cursor -> redelivery == null || redelivery.listener().equals(cursor.listener()))
                .filter(cursor -> cursor.position() < entry.position() || hasDelivery(cursor, entry))
                .map(Cursor::listener)
                .sorted()
                .toList();
    }

    private boolean hasDelivery(Cursor listener, LogEntry entry) {
        return listener.kind() == Cursor.Kind.ONCE
                && store.deliveries()
                        .isPending(new ListenerName(listener.topic(), listener.listener()), entry.position());
    }
}
