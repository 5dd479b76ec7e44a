package io.coordination.cache.internal;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Applies the changes of this instance and the evictions of the others to the caches. It stores no value before it has
 * started, or after it has stopped. Thread-safe. It never calls a cache under a lock.
 */
public final class CacheCoordinator {

    /** A logical time before the start, so that no value that was read then is stored. */
    public static final long UNKNOWN_TIME = 0;

    private static final Logger log = SanitizingLogger.named("io.coordination.cache");

    /** After this time, an unreachable instance has discarded all loads from before an eviction. */
    private static final Duration REPEAT_DELAY = Duration.ofSeconds(8);

    private final EvictionHistory history = new EvictionHistory();

    /** An eviction of everything, which lasts while this instance is stopped. */
    private final Evictions suspension = new Evictions();

    private final AtomicInteger runningUpdates = new AtomicInteger();
    private final Executor workers;
    private final EvictionExchange exchange;
    private final Removals removals;
    private final BackgroundEvictions background;
    private final BackgroundEvictions repeats;
    private final IncomingEvictions incoming;
    private final WarningLimit warning = new WarningLimit();
    private volatile boolean hasStarted;

    /**
     * @param settings a hash of the names of the coordinated caches
     * @param workers may block
     */
    public CacheCoordinator(long settings, TimeSource time, Scheduler scheduler, Executor workers) {

        this.workers = workers;
        this.removals = new Removals(this::announce, time, scheduler, workers);
        this.background = new BackgroundEvictions(removals, time, scheduler, workers);
        this.repeats = new BackgroundEvictions(removals, time, scheduler, workers);
        this.incoming = new IncomingEvictions(history, removals, time);
        this.exchange = new EvictionExchange(settings, incoming, time, scheduler, workers);

        suspension.clear(Evictions.ALL, ClearReason.PAUSED);
        var unused = history.begin(suspension);
    }

    /** Must be called once, before the links open. */
    public void connect(CacheLinks links) {
        exchange.connect(links);
    }

    /** The result completes within 3 s, when values can be stored. */
    public CompletableFuture<?> start() {
        hasStarted = true;
        return exchange.start().thenRun(() -> history.end(suspension));
    }

    /**
     * Empties the local caches. The result completes if the other instances confirm the stop.
     *
     * @param isIdle whether no work is running that will evict entries
     */
    public CompletableFuture<?> stop(boolean isIdle) {
        boolean isComplete = isIdle && background.isIdle() && removals.isIdle() && runningUpdates.get() == 0;
        var unused = history.begin(suspension);
        evictLocally(incoming.clearsOf(Removals.LOCAL, ClearReason.PAUSED));
        return exchange.stop(isComplete);
    }

    public void register(CacheRegion region) {
        incoming.register(region);
    }

    public void unregister(CacheRegion region) {
        incoming.unregister(region);
    }

    /** Returns the logical time. A value is discarded if its key is evicted after the time of its read. */
    public long now() {
        return history.now();
    }

    public boolean isCurrent(CacheSlot slot, long readAt) {
        return history.isCurrent(slot, readAt);
    }

    /** Whether a reader must call {@link #isReadable}. Takes no lock. */
    public boolean hasUnreadableSlots() {
        return history.hasOvertakenWrites() || !exchange.isCurrent();
    }

    public boolean isReadable(CacheSlot slot) {
        return !history.isOvertaken(slot) && (slot.region().isShared() || exchange.isCurrent());
    }

    /** Returns why this instance clears its caches again and again, and what to do. Null if it does not. */
    public @Nullable String problem() {
        return exchange.problem();
    }

    /** Announces the evictions, and applies them to the local caches. The caller must finish the update. */
    public PendingUpdate begin(CacheChanges changes) {
        if (!hasStarted && !changes.values.isEmpty() && warning.once()) {
            log.warn(
                    "A value is not cached, because this instance cannot receive evictions before it has started. Fill caches in an ApplicationRunner or on ApplicationReadyEvent. This is logged once.");
        }
        if (changes.evictsFromSharedCache() && exchange.mayOverlookInstance()) {
            repeats.addAfter(changes, REPEAT_DELAY);
        }
        return beginUpdate(changes);
    }

    private PendingUpdate beginUpdate(CacheChanges changes) {
        runningUpdates.incrementAndGet();
        return new PendingUpdate(changes, history, removals, background, exchange, runningUpdates::decrementAndGet);
    }

    /** Applies the evictions among the changes without blocking. */
    public void evictLater(CacheChanges changes) {
        begin(changes.onlyLocalEvictions()).finish();
        if (changes.evictsFromSharedCache()) {
            background.add(changes);
        }
    }

    /** Removes the evicted entries from the local caches of this instance only. */
    public void evictLocally(CacheChanges changes) {
        removals.removeOrRetry(changes, Removals.LOCAL);
    }

    private void announce(CacheChanges evictions) {
        PendingUpdate update = beginUpdate(evictions);
        var unused = update.confirmed.thenRunAsync(update::finish, workers);
    }
}
