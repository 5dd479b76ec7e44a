package io.coordination.cache.internal;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Evicted keys and cleared caches, by their hashes. They always fit into one message. Not thread-safe. */
final class Evictions {

    /** The maximum number of keys, and of cleared caches. */
    static final int MAX_SIZE = 1_000;

    /** The id that stands for all caches. */
    static final long ALL = 0;

    final Map<Long, Set<Long>> keys = new LinkedHashMap<>();
    final Map<Long, ClearReason> clears = new LinkedHashMap<>();
    private int keyCount;

    void evict(long cache, long key) {
        if (!isCleared(cache)
                && keys.computeIfAbsent(cache, id -> new LinkedHashSet<>()).add(key)
                && ++keyCount > MAX_SIZE) {
            long largest = Collections.max(
                            keys.entrySet(),
                            Comparator.comparingInt(entry -> entry.getValue().size()))
                    .getKey();
            clear(largest, ClearReason.TOO_MANY_KEYS);
        }
    }

    void clear(long cache, ClearReason reason) {
        keyCount -= keys.getOrDefault(cache, Set.of()).size();
        keys.remove(cache);
        if (cache == ALL || clears.size() < MAX_SIZE - 1) {
            clears.merge(cache, reason, BinaryOperator.maxBy(Comparator.naturalOrder()));
        } else {
            clears.putIfAbsent(ALL, ClearReason.TOO_MANY_KEYS);
        }
    }

    void addAll(Evictions other) {
        other.clears.forEach(this::clear);
        other.keys.forEach((cache, hashes) -> hashes.forEach(key -> evict(cache, key)));
    }

    boolean contains(long cache, long key) {
        return isCleared(cache) || keys.getOrDefault(cache, Set.of()).contains(key);
    }

    private boolean isCleared(long cache) {
        return clears.containsKey(cache) || clears.containsKey(ALL);
    }

    boolean isEmpty() {
        return keys.isEmpty() && clears.isEmpty();
    }
}
