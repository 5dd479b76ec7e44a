package io.coordination.peer;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The time of the next tick of each key. Keys that need no tick are not stored. */
final class Timers<K> {

    static final long NEVER = Long.MAX_VALUE;

    private final Map<K, Timer<K>> byKey = new HashMap<>();
    private final TreeSet<Timer<K>> byDeadline = new TreeSet<>();
    private long nextSequenceNumber;

    void set(K key, long deadline) {
        Timer<K> existing = byKey.get(key);
        if (existing != null && existing.deadline == deadline) {
            return;
        }
        if (existing != null) {
            byDeadline.remove(existing);
            byKey.remove(key);
        }
        if (deadline != NEVER) {
            Timer<K> timer = new Timer<>(key, deadline, nextSequenceNumber++);
            byKey.put(key, timer);
            byDeadline.add(timer);
        }
    }

    long nextDeadline() {
        return byDeadline.isEmpty() ? NEVER : byDeadline.first().deadline;
    }

    /** Removes and returns the key that has been due the longest, or null if none is due. */
    @Nullable
    K pollDue(long now) {
        if (nextDeadline() > now) {
            return null;
        }
        Timer<K> first = byDeadline.first();
        byDeadline.remove(first);
        byKey.remove(first.key);
        return first.key;
    }

    private record Timer<K>(K key, long deadline, long sequenceNumber) implements Comparable<Timer<K>> {

        @Override
        public int compareTo(Timer<K> other) {
            return deadline != other.deadline
                    ? Long.compare(deadline, other.deadline)
                    : Long.compare(sequenceNumber, other.sequenceNumber);
        }
    }
}
