package io.coordination.cache.internal;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Finds the caches for the evictions of other instances, and clears all caches in case of doubt. Thread-safe. */
final class IncomingEvictions {

    private static final Logger log = SanitizingLogger.named("io.coordination.cache");

    /** Evictions reach a shared cache without links, so only a lost instance is a reason to clear it more often. */
    private static final Duration SHARED_CLEAR_INTERVAL = Duration.ofMinutes(1);

    private final Map<Long, Set<CacheRegion>> regions = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable ClearReason> sharedClearReason = new AtomicReference<>();
    private final EvictionHistory history;
    private final Removals removals;
    private final BackgroundEvictions background;
    private final TimeSource time;
    private final SerialTask sharedClears;
    private volatile long nextSharedClearAt;
    private Evictions lastBlocked = new Evictions();

    IncomingEvictions(
            EvictionHistory history,
            Removals removals,
            BackgroundEvictions background,
            TimeSource time,
            Scheduler scheduler,
            Executor workers) {
        this.history = history;
        this.removals = removals;
        this.background = background;
        this.time = time;
        this.sharedClears = new SerialTask("Clearing shared caches", this::clearShared, workers, time, scheduler);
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

    boolean isIdle() {
        return sharedClearReason.get() == null;
    }

    /**
     * The result completes when the writes that the evictions have overtaken are undone. Calls must not overlap.
     *
     * @param blocked the entries that must not be stored until the next call
     */
    CompletableFuture<?> apply(Evictions evictions, Evictions blocked) {
        clearForUnknownKeys(blocked);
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
        // With too many keys, the sender has removed the shared entries
        if (doubt != null && doubt != ClearReason.TOO_MANY_KEYS) {
            log.debug("Cleared the local caches: {}", doubt.label());
            requestSharedClear(doubt);
        }
        return undone;
    }

    /** Also applies to a cache that is not in use yet, because its first load may read an older snapshot. */
    private void clearForUnknownKeys(Evictions evictions) {
        Map.copyOf(evictions.keys).forEach((cache, keys) -> {
            if (!keys.stream().allMatch(key -> regionsOf(cache).stream().anyMatch(region -> region.recognizes(key)))) {
                evictions.clear(cache, ClearReason.UNSUPPORTED_KEY);
            }
        });
    }

    private void requestSharedClear(ClearReason reason) {
        if (!clearsOf(Removals.SHARED, reason).isEmpty()) {
            sharedClearReason.set(reason);
            long delay = reason == ClearReason.INSTANCE_LOST ? 0 : Math.max(0, nextSharedClearAt - time.nanos());
            sharedClears.requestAfter(Duration.ofNanos(delay));
        }
    }

    private void clearShared() {
        nextSharedClearAt = time.nanos() + SHARED_CLEAR_INTERVAL.toNanos();
        ClearReason reason = sharedClearReason.getAndSet(null);
        if (reason != null) {
            // Includes the local caches, which may have been loaded from the shared ones since their clear
            background.add(clearsOf(Removals.ALL, reason));
        }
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
