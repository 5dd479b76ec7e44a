package io.coordination.cache.internal;

import io.coordination.runtime.Outage;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Removes entries from caches. A cache that fails is tried again once a second. Thread-safe. */
final class Removals {

    static final Predicate<CacheRegion> SHARED = CacheRegion::isShared;
    static final Predicate<CacheRegion> LOCAL = SHARED.negate();
    static final Predicate<CacheRegion> ALL = region -> true;

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Outage outage = new Outage("An eviction", "cache", SanitizingLogger.named("io.coordination.cache"));
    final Consumer<CacheChanges> announcer;
    private final TimeSource time;
    private final SerialTask retries;

    // Guarded by this object
    private Set<CacheRegion> failingRegions = new HashSet<>();
    private boolean isRetrying;

    /** Includes the evictions that came with the failed ones, because their entries may be loaded from stale ones. */
    private CacheChanges unfinished = new CacheChanges();

    /** @param announcer applies evictions on all instances, without blocking */
    Removals(Consumer<CacheChanges> announcer, TimeSource time, Scheduler scheduler, Executor workers) {
        this.announcer = announcer;
        this.time = time;
        this.retries = new SerialTask("Retrying cache evictions", this::retry, workers, time, scheduler);
    }

    /** Removes the evicted entries from the matching regions. Returns false if it has to retry that. */
    boolean removeOrRetry(CacheChanges changes, Predicate<CacheRegion> filter) {
        List<CacheRegion> failed = remove(changes, filter);
        if (!failed.isEmpty()) {
            retryLater(changes, failed);
        }
        return failed.isEmpty();
    }

    /** Applies all the evictions on all instances, as soon as one of the matching regions has removed its entries. */
    void removeAndAnnounce(CacheChanges changes, Predicate<CacheRegion> filter) {
        List<CacheRegion> failed = remove(changes, filter);
        if (failed.size() < changes.evictedRegions(filter).size()) {
            announcer.accept(changes);
        } else {
            retryLater(changes, failed);
        }
    }

    /** Returns the regions that have failed. */
    private List<CacheRegion> remove(CacheChanges changes, Predicate<CacheRegion> filter) {
        List<CacheRegion> failed = new ArrayList<>();
        for (CacheRegion region : changes.evictedRegions(filter)) {
            ClearReason reason = changes.clears.get(region);
            Set<CacheSlot> slots = changes.evictions.getOrDefault(region, Set.of());
            if (!attempt(reason != null ? () -> region.clear(reason) : () -> region.remove(slots))) {
                failed.add(region);
            }
        }
        return failed;
    }

    boolean attempt(Runnable removal) {
        try {
            removal.run();
            return true;
        } catch (RuntimeException | Error failure) {
            outage.onFailure(failure, time.nanos());
            return false;
        }
    }

    private void retryLater(CacheChanges changes, List<CacheRegion> failed) {
        synchronized (this) {
            unfinished.addEvictions(changes);
            // Only a region that cannot be cleared grows so large
            unfinished.evictions.values().removeIf(slots -> slots.size() > 2 * CacheChanges.MAX_KEYS);
            failingRegions.addAll(failed);
        }
        retries.requestAfter(RETRY_DELAY);
    }

    private void retry() {
        CacheChanges changes;
        Set<CacheRegion> regions;
        synchronized (this) {
            if (failingRegions.isEmpty()) {
                return;
            }
            changes = unfinished;
            regions = failingRegions;
            unfinished = new CacheChanges();
            failingRegions = new HashSet<>();
            isRetrying = true;
        }
        removeAndAnnounce(changes, regions::contains);
        synchronized (this) {
            isRetrying = false;
        }
        if (isIdle()) {
            outage.onSuccess();
        }
    }

    synchronized boolean isIdle() {
        return !isRetrying && failingRegions.isEmpty();
    }
}
