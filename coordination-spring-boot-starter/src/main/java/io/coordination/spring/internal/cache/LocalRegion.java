package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheCounts;
import io.coordination.cache.internal.CacheRegion;
import io.coordination.cache.internal.ClearReason;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.spring.internal.cache.CacheStorage.Slot;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueWrapper;

/**
 * A cache in this JVM, with an index from the hashes that other instances send to its keys. The index drops the keys
 * that the cache has dropped whenever its size has doubled.
 */
final class LocalRegion implements CacheRegion {

    private static final Logger log = SanitizingLogger.named("io.coordination.cache");
    private static final int MIN_PRUNED_SIZE = 1_024;
    private static final int MAX_STRUCTURES = 1_024;

    private final String name;
    private final long id;
    private final LocalProvider provider;
    private final CacheCounts counts;

    /** Weak, so that the application can remove its cache. */
    private final WeakReference<Object> nativeCache;

    private final Map<Long, List<Object>> index = new ConcurrentHashMap<>();
    private final AtomicLong additionsUntilPruning = new AtomicLong(MIN_PRUNED_SIZE);
    private final Set<Long> structures = ConcurrentHashMap.newKeySet();
    private final WarningLimit keyWarning = new WarningLimit();
    private final WarningLimit typeWarning = new WarningLimit();
    private volatile boolean isUsed;

    LocalRegion(String name, LocalProvider provider, WeakReference<Object> nativeCache, CacheCounts counts) {
        this.name = name;
        this.id = KeyHash.of("local " + name);
        this.provider = provider;
        this.nativeCache = nativeCache;
        this.counts = counts;
    }

    CacheStorage storageOf(Cache target) {
        return new CacheStorage() {
            @Override
            public CacheRegion region() {
                return LocalRegion.this;
            }

            @Override
            public Slot slot(Object key) {
                isUsed = true;
                KeyHash hash = new KeyHash(key);
                long value = hash.value();
                if (hash.unsupportedType() == null && structures.size() < MAX_STRUCTURES) {
                    structures.add(KeyHash.structureOf(value));
                }
                return new LocalSlot(LocalRegion.this, target, key, value, hash.unsupportedType());
            }
        };
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public CacheCounts counts() {
        return counts;
    }

    @Override
    public boolean isShared() {
        return false;
    }

    @Override
    public boolean isUsed() {
        return isUsed;
    }

    @Override
    public boolean recognizes(long keyHash) {
        return structures.contains(KeyHash.structureOf(keyHash));
    }

    @Override
    public void evict(long keyHash) {
        List<Object> keys = index.remove(keyHash);
        Object cache = nativeCache.get();
        if (keys != null && cache != null) {
            keys.forEach(key -> provider.remove(cache, key));
        }
    }

    @Override
    public void clear() {
        // The index keeps its keys until it is pruned, because a value may be on its way into the cache
        Object cache = nativeCache.get();
        if (cache != null) {
            provider.clear(cache);
        }
    }

    private boolean contains(Object key) {
        Object cache = nativeCache.get();
        return cache != null && provider.contains(cache, key);
    }

    private void addToIndex(long hash, Object key) {
        index.merge(
                hash,
                List.of(key),
                (known, added) -> Stream.concat(known.stream().filter(other -> !other.equals(key)), added.stream())
                        .toList());
        if (additionsUntilPruning.decrementAndGet() == 0) {
            try {
                index.keySet().forEach(known -> index.computeIfPresent(known, (same, keys) -> retainCached(keys)));
            } finally {
                additionsUntilPruning.set(Math.max(MIN_PRUNED_SIZE, index.size()));
            }
        }
    }

    private @Nullable List<Object> retainCached(List<Object> keys) {
        List<Object> cached = keys.stream().filter(this::contains).toList();
        return cached.isEmpty() ? null : List.copyOf(cached);
    }

    private record LocalSlot(
            LocalRegion region,
            Cache target,
            Object key,
            long keyHash,
            @Nullable Class<?> unsupportedType) implements CacheStorage.Slot {

        @Override
        public boolean isPortable() {
            return unsupportedType == null;
        }

        @Override
        public @Nullable ValueWrapper readAgain() {
            return region.contains(key) ? target.get(key) : null;
        }

        @Override
        public void put(@Nullable Object value) {
            target.put(key, value);
            if (isPortable()) {
                region.addToIndex(keyHash, key);
            }
        }

        @Override
        public void remove() {
            if (unsupportedType != null && region.keyWarning.once()) {
                log.warn(
                        "An eviction from the cache \"{}\" clears the whole cache on the other instances, because they cannot compare a key that contains {}. Build the key from ids, text, numbers, enums, times or records, as in key = \"#product.id\".",
                        region.name,
                        unsupportedType.getName());
            }
            try {
                target.evict(key);
            } catch (ClassCastException wrongType) {
                // The intended entry is unknown, and a retry would fail again
                region.clear();
                region.counts.clears(ClearReason.UNSUPPORTED_KEY).increment();
                if (region.typeWarning.once()) {
                    log.warn(
                            "An eviction from the cache \"{}\" clears the whole cache on this instance, because it accepts no {} as a key. Use the same key as in @Cacheable.",
                            region.name,
                            key.getClass().getName());
                }
            }
        }
    }
}
