package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheCoordinator;
import io.coordination.cache.internal.CacheCounts;
import io.coordination.cache.internal.CacheRegion;
import io.coordination.cache.internal.ClearReason;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.spring.internal.cache.CacheStorage.Slot;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.cache.Cache;
import org.springframework.data.redis.cache.RedisCache;
import org.springframework.util.ClassUtils;

/** Finds out what kind a cache is, and keeps its regions registered with the coordinator. Thread-safe. */
final class CacheRegions {

    private static final Logger log = SanitizingLogger.named("io.coordination.cache");
    private static final int MAX_SHARED_REGIONS = 10_000;
    private static final Pattern KNOWN_LIBRARY =
            Pattern.compile("(java|org\\.(springframework|ehcache|redisson)|com\\.(google|github\\.benmanes))\\..*");
    private static final boolean HAS_REDIS = ClassUtils.isPresent(
            "org.springframework.data.redis.cache.RedisCache", CacheRegions.class.getClassLoader());
    private static final String DECLARE =
            "List it in coordination.caches.local if each instance has its own entries, or else in coordination.caches.shared.";

    /** The kind that the configuration gives a cache. */
    enum Declaration {
        NONE,
        LOCAL,
        SHARED
    }

    /** The reasons why caches cannot be coordinated. */
    final Set<String> problems = new CopyOnWriteArraySet<>();

    private final WarningLimit warning = new WarningLimit();

    private final CacheCoordinator coordinator;
    private final Function<String, CacheCounts> counts;
    private final Map<IdentityReference, ObjectRegion> byStore = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

    /** The most recently used ones, because a key prefix may contain anything. Guarded by its monitor. */
    private final LinkedHashMap<CacheRegion, Boolean> shared = new LinkedHashMap<>(16, 0.75f, true);

    CacheRegions(CacheCoordinator coordinator, Function<String, CacheCounts> counts) {
        this.coordinator = coordinator;
        this.counts = counts;
    }

    static boolean isOfUnknownKind(Cache cache) {
        return Customization.of(cache).isEmpty()
                || !KNOWN_LIBRARY
                        .matcher(cache.getNativeCache().getClass().getName())
                        .matches();
    }

    /** Returns null if the cache cannot be coordinated. */
    @Nullable
    CacheStorage storageOf(Cache cache, Declaration declaration) {
        Optional<Customization> known = Customization.of(cache);
        Customization customization = known.orElse(Customization.LOOKUPS);
        if (HAS_REDIS && cache instanceof RedisCache) {
            return new RedisStorage(
                    cache, customization, counts.apply(cache.getName()), region -> onUsed(cache, region));
        } else if (known.isEmpty() && declaration == Declaration.NONE) {
            return refuse(cache, "is a " + cache.getClass().getName() + ", which may be local or shared. " + DECLARE);
        }
        boolean isShared = declaration == Declaration.NONE
                ? NativeCache.isRedisson(cache.getNativeCache())
                : declaration == Declaration.SHARED;
        NativeCache.Source source = NativeCache.of(storeOf(cache, isShared)).source();
        if (source == NativeCache.Source.WRITER) {
            return refuse(
                    cache,
                    "must not have a CacheWriter, because an eviction would delete the data behind it. Leave it out of coordination.caches.names.");
        } else if (declaration == Declaration.NONE && isOfUnknownKind(cache)) {
            warn(cache, "is taken to be local, and is emptied at each start and stop. " + DECLARE);
        }
        ObjectRegion region = regionOf(cache, isShared, customization);
        Supplier<ObjectRegion> regions = () -> known.isPresent() ? region : regionOf(cache, isShared, customization);
        return new ObjectStorage(cache, regions, customization, source == NativeCache.Source.LOADER);
    }

    private record ObjectStorage(
            Cache target, Supplier<ObjectRegion> regions, Customization customization, boolean loadsOnRead)
            implements CacheStorage {
        @Override
        public CacheRegion region() {
            return regions.get();
        }

        @Override
        public Slot slot(CacheRegion region, Object key) {
            return ((ObjectRegion) region).slot(target, key);
        }
    }

    private @Nullable CacheStorage refuse(Cache cache, String problem) {
        if (warn(cache, problem + " Until then, each read is a miss.")) {
            problems.add("The cache \"" + LogText.of(cache.getName()) + "\" " + problem);
        }
        return null;
    }

    private boolean warn(Cache cache, String problem) {
        boolean isNew = warning.once(cache.getName() + problem);
        if (isNew) {
            log.warn("The cache \"{}\" {}", cache.getName(), problem);
        }
        return isNew;
    }

    private static Object storeOf(Cache cache, boolean isShared) {
        Object store = Objects.requireNonNullElse(cache.getNativeCache(), cache);
        return NativeCache.isJCache(store) || !isShared && NativeCache.isInMemory(store) ? store : cache;
    }

    private ObjectRegion regionOf(Cache cache, boolean isShared, Customization customization) {
        for (Object gone = collected.poll(); gone != null; gone = collected.poll()) {
            Optional.ofNullable(byStore.remove(gone)).ifPresent(coordinator::unregister);
        }
        CacheCounts cacheCounts = counts.apply(cache.getName());
        return byStore.computeIfAbsent(new IdentityReference(storeOf(cache, isShared), collected), store -> {
            ObjectRegion region = new ObjectRegion(cache, store, isShared, customization, cacheCounts);
            if (!isShared) {
                // Entries from a disk, or from the creation of the cache, are of unknown age
                region.clear(ClearReason.PAUSED);
            }
            register(cache, region);
            return region;
        });
    }

    private void register(Cache cache, CacheRegion region) {
        coordinator.register(region);
        if (!region.isClearable()) {
            warn(
                    cache,
                    "is not cleared after the crash of an instance, because that might delete other data. Keep a time to live on its entries. A RedisCache is cleared if it has Spring's writer, a plain connection factory, and a prefix that contains its name and ends with \"::\".");
        }
    }

    private void onUsed(Cache cache, CacheRegion region) {
        synchronized (shared) {
            if (shared.put(region, true) == null) {
                register(cache, region);
            }
            if (shared.size() > MAX_SHARED_REGIONS) {
                coordinator.unregister(shared.sequencedKeySet().removeFirst());
            }
        }
    }

    /** Compares by identity, because a map compares its entries. */
    private static final class IdentityReference extends WeakReference<Object> {
        private final int hash;

        IdentityReference(Object store, ReferenceQueue<Object> queue) {
            super(store, queue);
            hash = System.identityHashCode(store);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Object cache = get();
            return this == other
                    || cache != null && other instanceof IdentityReference reference && reference.refersTo(cache);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
