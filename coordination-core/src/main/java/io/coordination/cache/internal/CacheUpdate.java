package io.coordination.cache.internal;

import io.coordination.cache.internal.EvictionHistory.Write;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Changes of this instance that are being applied. The caller alternates between waiting for {@link #whenReady} and
 * calling {@link #advance}. Not thread-safe.
 *
 * <p>A shared entry is removed after the other instances have confirmed its eviction, because they can store an older
 * value until then. Several entries take two such rounds, because one may be loaded from another during the first.
 */
public final class CacheUpdate {

    private static final CompletableFuture<Boolean> DONE = CompletableFuture.completedFuture(true);

    private final CacheChanges changes;
    private final EvictionHistory history;
    private final Removals removals;
    private final EvictionExchange exchange;
    private final Runnable onFinished;
    private final Evictions evictions;
    private final List<Write> writes;
    private int remainingRounds;

    CompletableFuture<?> confirmed = DONE;

    CacheUpdate(
            CacheChanges changes,
            EvictionHistory history,
            Removals removals,
            EvictionExchange exchange,
            Runnable onFinished) {
        this.changes = changes;
        this.history = history;
        this.removals = removals;
        this.exchange = exchange;
        this.onFinished = onFinished;
        this.evictions = changes.toHashes(slot -> true);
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
        if (changes.evictsFrom(Removals.SHARED)) {
            remainingRounds = changes.evictsSeveralEntries() ? 2 : 1;
            confirmed = CompletableFuture.allOf(exchange.publishAndConfirm(portableEvictions()), overtakenWritesUndone);
        } else {
            exchange.publish(portableEvictions());
        }
        removals.removeOrRetry(changes, Removals.LOCAL);
    }

    private Evictions portableEvictions() {
        return changes.toHashes(CacheSlot::isPortable);
    }

    /** Completes when further waiting for the other instances is of no use. The caller may stop waiting earlier. */
    public CompletableFuture<?> whenReady() {
        return removals.isWaiting() ? DONE : confirmed;
    }

    /**
     * Takes the next step, and returns whether another one follows. Evictions that are not confirmed yet are repeated
     * once they are.
     *
     * @throws RuntimeException the first failure of a cache to store a value; no step follows
     */
    public boolean advance() {
        boolean isConfirmed = confirmed.isDone();
        boolean isRemoved = removals.removeOrRetry(changes, Removals.SHARED);
        if (!isConfirmed) {
            removals.repeatAfter(changes, confirmed);
        } else if (isRemoved && --remainingRounds > 0) {
            confirmed = exchange.publishAndConfirm(portableEvictions());
            return true;
        }
        history.end(evictions);
        try {
            for (Write write : writes) {
                if (isRemoved && history.admit(write)) {
                    store(write);
                }
            }
            return false;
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
                removals.repeat(new CacheChanges().evict(slot));
            }
            throw failure;
        }
        if (history.keep(write)) {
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
