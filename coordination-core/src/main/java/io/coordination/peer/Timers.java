package io.coordination.peer;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The time of the next tick of each key. Keys that need no tick are not stored. */
final class Timers<K> {

    static final long NEVER = Long.MAX_VALUE;

    private final Map<K, Timer<K>> set = new HashMap<>();
    private final TreeSet<Timer<K>> byDeadline = new TreeSet<>();
    private long nextSequenceNumber;

    void set(K key, long at) {
        Timer<K> existing = set.get(key);
        if (existing != null && existing.at == at) {
            return;
        }
        if (existing != null) {
            byDeadline.remove(existing);
            set.remove(key);
        }
        if (at != NEVER) {
            Timer<K> timer = new Timer<>(key, at, nextSequenceNumber++);
            set.put(key, timer);
            byDeadline.add(timer);
        }
    }

    long nextDeadline() {
        return byDeadline.isEmpty() ? NEVER : byDeadline.first().at;
    }

    /** Removes and returns the key that has been due the longest, or null if none is due. */
    @Nullable
    K pollDue(long now) {
        if (nextDeadline() > now) {
            return null;
        }
        Timer<K> first = byDeadline.first();
        byDeadline.remove(first);
        set.remove(first.key);
        return first.key;
    }

    private record Timer<K>(K key, long at, long sequenceNumber) implements Comparable<Timer<K>> {

        @Override
        public int compareTo(Timer<K> other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(sequenceNumber, other.sequenceNumber);
        }
    }
}
