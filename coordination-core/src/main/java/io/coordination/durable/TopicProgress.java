package io.coordination.durable;

import io.coordination.durable.Cursor.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The cursors of one topic at one moment.
 *
 * @param hasUnsequenced whether committed messages wait for their positions
 * @param first the lowest position in the log; {@link Long#MAX_VALUE} if there is none
 * @param pending by the names of listeners that have deliveries or keys
 */
public record TopicProgress(
        String topic,
        long now,
        List<Cursor> cursors,
        boolean hasUnsequenced,
        long first,
        Map<String, Pending> pending) {

    /** An instance without a heartbeat for this long does not count as running. */
    static final long SILENCE = TimeUnit.SECONDS.toMicros(5);

    /**
     * The unfinished work of a listener. Each value is {@link Long#MAX_VALUE} if there is none.
     *
     * @param first the lowest position with a delivery
     * @param dueAt when the first key may be claimed
     */
    public record Pending(long first, long dueAt) {

        static final Pending NOTHING = new Pending(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    public TopicProgress {
        cursors = List.copyOf(cursors);
        pending = Map.copyOf(pending);
    }

    /** {@return the cursor of the topic that has this kind} */
    public Cursor cursor(Kind kind) {
        return cursors.stream()
                .filter(cursor -> cursor.kind() == kind)
                .findFirst()
                .orElseGet(() -> new Cursor(kind, topic, "", "", 0, now));
    }

    long head() {
        return cursor(Kind.HEAD).position();
    }

    long start() {
        return cursor(Kind.START).position();
    }

    List<Cursor> listeners() {
        return cursors.stream().filter(Cursor::isListener).toList();
    }

    /** The cursor of a listener on a node, or with an empty node that of the listener name. */
    Optional<Cursor> find(String listener, String node) {
        return cursors.stream()
                .filter(cursor ->
                        cursor.listener().equals(listener) && cursor.node().equals(node))
                .findFirst();
    }

    /** The instances that have a listener and run. */
    List<Cursor> running(String listener) {
        return cursors.stream()
                .filter(cursor -> cursor.isInstance() && cursor.listener().equals(listener))
                .filter(cursor -> now - cursor.seenAt() < SILENCE)
                .toList();
    }

    Pending pendingOf(String listener) {
        return pending.getOrDefault(listener, Pending.NOTHING);
    }

    /** Some instance has handled each message up to the result for this listener. */
    long handledBy(Cursor listener) {
        return Math.min(listener.position(), pendingOf(listener.listener()).first() - 1);
    }

    /** All running instances have handled each message up to the result. */
    long handledByRunning() {
        long handled = head();
        for (Cursor listener : listeners()) {
            for (Cursor instance : running(listener.listener())) {
                handled = Math.min(handled, instance.kind() == Kind.READER ? instance.position() : handledBy(listener));
            }
        }
        return handled;
    }
}
