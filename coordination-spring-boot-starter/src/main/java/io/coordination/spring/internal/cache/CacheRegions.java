package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheCoordinator;
import io.coordination.cache.internal.CacheCounts;
import io.coordination.cache.internal.CacheRegion;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/** Finds out what kind a cache is, and keeps its regions registered with the coordinator. Thread-safe. */
final class CacheRegions {

    private static final int MAX_SHARED_REGIONS = 10_000;

    private final CacheCoordinator coordinator;
    private final Function<String, CacheCounts> counts;
    private final Map<NativeCache, LocalRegion> local = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

    /** The most recently used ones, because a key prefix may contain anything. Guarded by its monitor. */
    private final Map<CacheRegion, Boolean> shared = new LinkedHashMap<>(16, 0.75f, true);

    CacheRegions(CacheCoordinator coordinator, Function<String, CacheCounts> counts) {
        this.coordinator = coordinator;
        this.counts = counts;
    }

    /** @throws UnsupportedCacheException if the cache is not supported */
    CacheStorage storageOf(Cache cache) {
        // No subclass, because it may change keys or keep further copies of entries
        String type = cache.getClass().getName();
        if (type.equals(RedisStorage.CLASS_NAME)) {
            return new RedisStorage(cache, counts.apply(cache.getName()), this::onUsed);
        }
        for (LocalProvider provider : LocalProvider.values()) {
            if (type.equals(provider.className)) {
                return localRegionOf(cache, provider).storageOf(cache);
            }
        }
        throw new UnsupportedCacheException(
                cache,
                "be Spring's own CaffeineCache, ConcurrentMapCache, JCacheCache or RedisCache, but is a " + type,
                "Use one of these without a subclass, and keep any tenant in the key, in the Redis prefix, or in the manager's choice of a cache");
    }

    private LocalRegion localRegionOf(Cache cache, LocalProvider provider) {
        for (Object gone = collected.poll(); gone != null; gone = collected.poll()) {
            Optional.ofNullable(local.remove(gone)).ifPresent(coordinator::unregister);
        }
        CacheCounts cacheCounts = counts.apply(cache.getName());
        return local.computeIfAbsent(new NativeCache(cache, collected), reference -> {
            if (provider.hasLoader(cache.getNativeCache())) {
                throw new UnsupportedCacheException(
                        cache,
                        "not have a CacheLoader or CacheWriter, because they bypass transactions and evictions",
                        "Load its values with @Cacheable");
            }
            LocalRegion region = new LocalRegion(cache.getName(), provider, reference, cacheCounts);
            // Entries from a disk, or from the creation of the cache, are of unknown age
            region.clear();
            coordinator.register(region);
            return region;
        });
    }

    private void onUsed(CacheRegion region) {
        synchronized (shared) {
            if (shared.put(region, true) == null) {
                coordinator.register(region);
            }
            if (shared.size() > MAX_SHARED_REGIONS) {
                CacheRegion eldest = shared.keySet().iterator().next();
                shared.remove(eldest);
                coordinator.unregister(eldest);
            }
        }
    }

    /** Compares by identity, because a map compares its entries. */
    private static final class NativeCache extends WeakReference<Object> {
        private final int hash;

        NativeCache(Cache cache, ReferenceQueue<Object> queue) {
            super(cache.getNativeCache(), queue);
            hash = System.identityHashCode(cache.getNativeCache());
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Object cache = get();
            return this == other
                    || cache != null && other instanceof NativeCache reference && reference.refersTo(cache);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
