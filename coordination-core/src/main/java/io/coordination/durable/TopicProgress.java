package io.coordination.durable;

import io.coordination.Internal;
import io.coordination.Pause;
import io.coordination.durable.Cursor.Kind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A snapshot of the cursors (stored log positions) of one topic.
 *
 * @param hasUnsequenced whether committed messages are waiting for a position
 * @param first the lowest position in the log, or {@link Long#MAX_VALUE} if the log is empty
 * @param pending the pending work by listener name, for listeners that have deliveries or keys
 * @hidden
 */
@Internal
public record TopicProgress(
        String topic,
        long now,
        List<Cursor> cursors,
        boolean hasUnsequenced,
        long first,
        Map<String, PendingWork> pending) {

    /** An instance without a heartbeat for this long does not count as running. */
    static final long HEARTBEAT_TIMEOUT_MICROS = TimeUnit.SECONDS.toMicros(5);

    /**
     * The unfinished work of a listener. Each value is {@link Long#MAX_VALUE} if there is none.
     *
     * @param first the lowest log position with a pending delivery
     * @param dueAt the earliest time at which one of the listener's message keys may be claimed
     * @hidden
     */
    public record PendingWork(long first, long dueAt) {

        static final PendingWork NONE = new PendingWork(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    public TopicProgress {
        cursors = List.copyOf(cursors);
        pending = Map.copyOf(pending);
    }

    /** {@return the topic's cursor of the given kind} */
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

    /**
     * Returns the cursor of a listener on one instance or, if the node id is empty, the application-wide cursor of that
     * listener.
     */
    Optional<Cursor> find(String listener, String node) {
        return cursors.stream()
                .filter(cursor -> !cursor.isAboutPauses()
                        && cursor.listener().equals(listener)
                        && cursor.node().equals(node))
                .findFirst();
    }

    long positionOf(String listener, String node) {
        return find(listener, node).map(Cursor::position).orElse(0L);
    }

    /** Returns a snapshot for each listener, in which a search does not visit the cursors of the others. */
    Map<String, TopicProgress> byListener() {
        List<Cursor> ends = List.of(cursor(Kind.HEAD), cursor(Kind.START));
        return cursors.stream()
                .collect(Collectors.groupingBy(
                        Cursor::listener, Collectors.collectingAndThen(Collectors.toList(), own -> with(own, ends))));
    }

    /** Returns this snapshot with other cursors. A search prefers the first ones. */
    TopicProgress with(List<Cursor> preferred, List<Cursor> others) {
        return new TopicProgress(
                topic,
                now,
                Stream.concat(preferred.stream(), others.stream()).toList(),
                hasUnsequenced,
                first,
                pending);
    }

    /** Returns the cursors of the running instances that have the listener. */
    List<Cursor> findRunningInstances(String listener) {
        return cursors.stream()
                .filter(cursor -> cursor.isInstance() && cursor.listener().equals(listener))
                .filter(cursor -> now - cursor.seenAt() < HEARTBEAT_TIMEOUT_MICROS)
                .toList();
    }

    boolean hasListener(String listener) {
        return find(listener, "").filter(Cursor::isListener).isPresent();
    }

    List<String> findRunningNodes(String listener) {
        return findRunningInstances(listener).stream()
                .map(Cursor::node)
                .sorted()
                .toList();
    }

    Optional<Cursor> findPauseCursor(String listener) {
        return cursors.stream()
                .filter(cursor ->
                        cursor.kind() == Kind.PAUSE && cursor.listener().equals(listener))
                .findFirst();
    }

    Optional<Pause> findPause(String listener) {
        return findPauseCursor(listener)
                .map(cursor -> new Pause(cursor.node(), Instant.EPOCH.plus(cursor.seenAt(), ChronoUnit.MICROS), false));
    }

    PendingWork pendingWorkOf(String listener) {
        return pending.getOrDefault(listener, PendingWork.NONE);
    }

    /** Returns the position up to which every message has been handled for this listener by at least one instance. */
    long handledPosition(Cursor listener) {
        return Math.min(listener.position(), pendingWorkOf(listener.listener()).first() - 1);
    }

    /** {@return the lowest position that no instance has handled for this listener, or 0 if there is none} */
    public long firstUnhandledPosition(Cursor listener) {
        long handled = handledPosition(listener);
        return handled < head() ? handled + 1 : 0;
    }

    boolean hasUnhandled(Cursor listener) {
        return hasUnsequenced || firstUnhandledPosition(listener) > 0;
    }

    /** Returns the position up to which all running instances have handled every message. */
    long positionHandledByAllInstances() {
        long handled = head();
        Map<String, TopicProgress> byListener = byListener();
        for (Cursor listener : listeners()) {
            for (Cursor instance :
                    byListener.getOrDefault(listener.listener(), this).findRunningInstances(listener.listener())) {
                handled = Math.min(
                        handled, instance.kind() == Kind.READER ? instance.position() : handledPosition(listener));
            }
        }
        return handled;
    }
}
