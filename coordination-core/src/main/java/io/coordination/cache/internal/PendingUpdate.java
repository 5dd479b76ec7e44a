package io.coordination.cache.internal;

import io.coordination.cache.internal.EvictionHistory.Write;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Changes of this instance that are being applied. The caller waits for {@link #whenReady}, and then calls {@link
 * #finish}. Not thread-safe.
 *
 * <p>A shared entry is removed after the other instances have confirmed its eviction, because they can store an older
 * value until then. Several entries stay blocked on all instances until the last one is removed, because one may be
 * loaded from another.
 */
public final class PendingUpdate {

    private static final CompletableFuture<Boolean> DONE = CompletableFuture.completedFuture(true);

    private final CacheChanges changes;
    private final EvictionHistory history;
    private final Removals removals;
    private final BackgroundEvictions background;
    private final EvictionExchange exchange;
    private final Runnable onFinished;
    private final Evictions evictions;
    private final List<Write> writes;
    private Runnable unblock = () -> {};

    CompletableFuture<?> confirmed = DONE;

    PendingUpdate(
            CacheChanges changes,
            EvictionHistory history,
            Removals removals,
            BackgroundEvictions background,
            EvictionExchange exchange,
            Runnable onFinished) {
        this.changes = changes;
        this.history = history;
        this.removals = removals;
        this.background = background;
        this.exchange = exchange;
        this.onFinished = onFinished;
        this.evictions = changes.toHashes(value -> history.isCurrent(value.slot(), value.readAt()));
        this.writes = changes.values.values().stream().map(Write::new).toList();
        CompletableFuture<?> overtakenWritesUndone = history.begin(evictions, writes);
        if (changes.hasEvictions()) {
            evict(overtakenWritesUndone);
        }
    }

    private void evict(CompletableFuture<?> overtakenWritesUndone) {
        changes.evictions.forEach((region, slots) -> region.counts().sent.add(slots.size()));
        changes.clears.keySet().forEach(region -> region.counts().sent.increment());
        changes.countClears();

        if (changes.evictsFromSharedCache()) {
            if (changes.evictsSeveralEntries()) {
                unblock = exchange.block(evictions);
            }
            confirmed = CompletableFuture.allOf(exchange.publishAndConfirm(evictions), overtakenWritesUndone);
        } else {
            exchange.publish(evictions);
        }
        removals.removeOrRetry(changes, Removals.LOCAL);
    }

    /** Completes when further waiting for the other instances is of no use. The caller may stop waiting earlier. */
    public CompletableFuture<?> whenReady() {
        return background.isWaiting() ? DONE : confirmed;
    }

    /**
     * Removes the shared entries, and stores the values. Evictions that are not confirmed yet are repeated once they are.
     *
     * @throws RuntimeException the first failure of a cache to store a value
     */
    public void finish() {
        boolean isConfirmed = confirmed.isDone();
        boolean isRemoved = removals.removeOrRetry(changes, Removals.SHARED);
        if (!isConfirmed) {
            background.addAfter(changes, confirmed);
        }
        unblock.run();
        history.end(evictions);
        try {
            for (Write write : writes) {
                if (isRemoved && exchange.isCurrent() && history.admit(write)) {
                    store(write);
                }
            }

        } finally {
            writes.stream().filter(write -> !write.value.settled().isDone()).forEach(this::discard);
            onFinished.run();
        }
    }

    private void store(Write write) {
        CacheSlot slot = write.value.slot();
        try {
            slot.put(write.value.value());
        } catch (RuntimeException failure) {
            if (slot.region().isShared()) {
                // The value may still arrive, or an unreadable entry may be in its way
                background.add(new CacheChanges().evict(slot));
            }
            throw failure;
        }
        if (exchange.isCurrent() && history.keep(write)) {
            write.value.settled().complete(true);
        } else {
            removals.removeOrRetry(new CacheChanges().evict(slot), Removals.ALL);
            discard(write);
        }
    }

    private void discard(Write write) {
        history.forget(write);
        write.value.discard();
    }
}
