package io.coordination.spring.internal.cache;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the keys of a local cache by their hashes. It drops those that the cache has dropped whenever its size has doubled. */
final class KeyIndex {

    private static final int MIN_PRUNED_SIZE = 1_024;
    private static final int MAX_STRUCTURES = 1_024;

    private final Map<Long, List<Object>> keys = new ConcurrentHashMap<>();
    private final AtomicLong additionsUntilPruning = new AtomicLong(MIN_PRUNED_SIZE);

    /** The structures of the keys in use, and whether their equality is only inferred. */
    private final Map<Long, Boolean> structures = new ConcurrentHashMap<>();

    private volatile boolean hasUnsupportedKeys;

    void onUsed(KeyHash hash) {
        if (hash.unsupportedType() != null) {
            hasUnsupportedKeys = true;
        } else if (structures.size() < MAX_STRUCTURES) {
            structures.putIfAbsent(KeyHash.structureOf(hash.value()), hash.isInferred());
        }
    }

    boolean isUsed() {
        return hasUnsupportedKeys || !structures.isEmpty();
    }

    boolean recognizes(long hash) {
        return structures.containsKey(KeyHash.structureOf(hash));
    }

    /** Returns null if the key may equal one that has no hash. */
    @Nullable
    List<Object> find(long hash) {
        return hasUnsupportedKeys && structures.getOrDefault(KeyHash.structureOf(hash), true)
                ? null
                : keys.getOrDefault(hash, List.of());
    }

    void add(long hash, Object key, Predicate<Object> isCached) {
        keys.merge(
                hash,
                List.of(key),
                (known, added) ->
                        Stream.concat(added.stream(), known.stream()).distinct().toList());
        if (additionsUntilPruning.decrementAndGet() == 0) {
            try {
                keys.keySet().forEach(known -> keys.computeIfPresent(known, (same, all) -> retain(all, isCached)));
            } finally {
                additionsUntilPruning.set(Math.max(MIN_PRUNED_SIZE, keys.size()));
            }
        }
    }

    private static @Nullable List<Object> retain(List<Object> keys, Predicate<Object> isCached) {
        List<Object> cached = keys.stream().filter(isCached).toList();
        return cached.isEmpty() ? null : cached;
    }
}
