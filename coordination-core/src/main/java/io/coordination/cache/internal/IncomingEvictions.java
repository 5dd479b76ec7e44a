package io.coordination.cache.internal;

import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Predicate;

/** Finds the caches for the evictions of other instances, and clears all caches in case of doubt. Thread-safe. */
final class IncomingEvictions {

    /** A clear that is no older than this came after the crash that is noticed now. */
    private static final long RECENT = Duration.ofSeconds(3).toNanos();

    private final Map<Long, Set<CacheRegion>> regions = new ConcurrentHashMap<>();
    private final EvictionHistory history;
    private final Removals removals;
    private final TimeSource time;
    private Evictions lastBlocked = new Evictions();

    /** When other instances have cleared regions after a crash, by their scopes. */
    private final Map<Long, Long> clearedAt = new HashMap<>();

    IncomingEvictions(EvictionHistory history, Removals removals, TimeSource time) {
        this.history = history;
        this.removals = removals;
        this.time = time;
    }

    void register(CacheRegion region) {
        regions.compute(region.id(), (id, known) -> {
            Set<CacheRegion> all = known == null ? new CopyOnWriteArraySet<>() : known;
            all.add(region);
            return all;
        });
    }

    void unregister(CacheRegion region) {
        regions.computeIfPresent(region.id(), (id, known) -> known.remove(region) && known.isEmpty() ? null : known);
    }

    /**
     * The result completes when the writes that the evictions have overtaken are undone. Calls must not overlap.
     *
     * @param blocked the entries that must not be stored until the next call
     */
    CompletableFuture<?> apply(Evictions evictions, Evictions blocked) {
        clearForUnknownKeys(blocked);
        if (blocked.clears.containsValue(ClearReason.INSTANCE_LOST)) {
            // A cache that the sender does not know may be loaded from one that it is clearing
            blocked.clear(Evictions.ALL, ClearReason.INSTANCE_LOST);
        }
        var unused = history.begin(blocked);
        history.end(lastBlocked);
        lastBlocked = blocked;

        evictions.clears.keySet().forEach(cache -> countReceived(cache, 1));
        evictions.keys.forEach((cache, keys) -> countReceived(cache, keys.size()));
        clearForUnknownKeys(evictions);
        CompletableFuture<?> undone = history.begin(evictions);
        ClearReason doubt = evictions.clears.get(Evictions.ALL);
        CacheChanges clears = doubt == null ? new CacheChanges() : clearsOf(Removals.LOCAL, doubt);
        evictions.clears.forEach((cache, reason) -> regionsOf(cache).stream()
                .filter(Removals.LOCAL)
                .filter(region -> reason != ClearReason.UNSUPPORTED_KEY || region.isUsed())
                .forEach(region -> clears.clear(region, reason)));
        evictions.keys.forEach((cache, keys) -> regionsOf(cache).forEach(region -> {
            if (!removals.attempt(() -> keys.forEach(region::evict))) {
                clears.clear(region, ClearReason.MISSED_EVICTIONS);
            }
        }));
        removals.removeOrRetry(clears, Removals.LOCAL);
        history.end(evictions);
        clears.countClears();
        clearSharedAfterCrash(evictions);
        return undone;
    }

    /** Evictions reach a shared cache without links, so only a crash can lose one. The first to notice it clears. */
    private void clearSharedAfterCrash(Evictions evictions) {
        clearedAt.values().removeIf(at -> time.nanos() - at > RECENT);
        evictions.clears.forEach((scope, reason) -> {
            if (reason == ClearReason.INSTANCE_LOST) {
                clearedAt.put(scope, time.nanos());
            }
        });
        if (clearedAt.remove(Evictions.ALL) != null) {
            // Includes the local caches, which may have been loaded from the shared ones since their clear
            CacheChanges all = clearsOf(Removals.ALL, ClearReason.INSTANCE_LOST);
            if (!all.evictedRegions(Removals.SHARED).stream()
                    .allMatch(region -> clearedAt.remove(region.scope()) != null)) {
                removals.announcer.accept(all);
            }
        }
    }

    /** Also applies to a cache that is not in use yet, because its first load may read an older snapshot. */
    private void clearForUnknownKeys(Evictions evictions) {
        new LinkedHashMap<>(evictions.keys).forEach((cache, keys) -> {
            if (!keys.keySet().stream()
                    .allMatch(key -> regionsOf(cache).stream().anyMatch(region -> region.recognizes(key)))) {
                evictions.clear(cache, ClearReason.UNSUPPORTED_KEY);
            }
        });
    }

    CacheChanges clearsOf(Predicate<CacheRegion> filter, ClearReason reason) {
        CacheChanges clears = new CacheChanges();
        regions.values().stream().flatMap(Set::stream).filter(filter).forEach(region -> clears.clear(region, reason));
        return clears;
    }

    private Set<CacheRegion> regionsOf(long cache) {
        return regions.getOrDefault(cache, Set.of());
    }

    private void countReceived(long cache, int count) {
        regionsOf(cache).stream()
                .findFirst()
                .ifPresent(region -> region.counts().received.add(count));
    }
}
