package io.coordination.cache.internal;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

/** Evicted keys and cleared caches, by their hashes.  Not thread-safe. */
final class Evictions {

    /** The maximum number of keys, and of cleared caches, in one message. */
    static final int MAX_SIZE = 1_000;

    /** The id that stands for all caches. */
    static final long ALL = 0;

    /** For each cache, the keys with the hashes of their new values. */
    final Map<Long, Map<Long, Long>> keys = new LinkedHashMap<>();

    final Map<Long, ClearReason> clears = new LinkedHashMap<>();
    private final int maxKeys;
    private int keyCount;

    Evictions() {
        this(MAX_SIZE);
    }

    Evictions(int maxKeys) {
        this.maxKeys = maxKeys;
    }

    void evict(long cache, long key, long valueHash) {
        if (isCleared(cache)) {
            return;
        }
        Map<Long, Long> values = keys.computeIfAbsent(cache, id -> new LinkedHashMap<>());
        Long earlier = values.putIfAbsent(key, valueHash);
        if (earlier != null && earlier != valueHash) {
            values.put(key, CacheSlot.NO_HASH);
        } else if (earlier == null && ++keyCount > maxKeys) {
            long largest = Collections.max(
                            keys.entrySet(),
                            Comparator.comparingInt(entry -> entry.getValue().size()))
                    .getKey();
            clear(largest, ClearReason.TOO_MANY_KEYS);
        }
    }

    void clear(long cache, ClearReason reason) {
        keyCount -= keys.getOrDefault(cache, Map.of()).size();
        keys.remove(cache);
        if (cache == ALL || clears.size() < MAX_SIZE - 1) {
            clears.merge(cache, reason, BinaryOperator.maxBy(Comparator.naturalOrder()));
        } else {
            clears.putIfAbsent(ALL, ClearReason.TOO_MANY_KEYS);
        }
    }

    void addAll(Evictions other) {
        other.clears.forEach(this::clear);
        other.keys.forEach((cache, hashes) -> hashes.forEach((key, value) -> evict(cache, key, value)));
    }

    /** A key that is not portable may equal any evicted one. */
    boolean contains(CacheSlot slot) {
        Map<Long, Long> evicted = keys.get(slot.region().id());
        return isCleared(slot.region().id())
                || evicted != null && (!slot.isPortable() || evicted.containsKey(slot.keyHash()));
    }

    boolean hasValueHashes() {
        return keys.values().stream()
                .flatMap(cache -> cache.values().stream())
                .anyMatch(hash -> hash != CacheSlot.NO_HASH);
    }

    boolean isHalfFull() {
        return keyCount >= maxKeys / 2;
    }

    private boolean isCleared(long cache) {
        return clears.containsKey(cache) || clears.containsKey(ALL);
    }

    boolean isEmpty() {
        return keys.isEmpty() && clears.isEmpty();
    }
}
