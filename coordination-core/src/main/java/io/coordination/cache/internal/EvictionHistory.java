package io.coordination.cache.internal;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * Decides which values may be stored: those whose key has not been evicted since their data was read. A pure state
 * machine with a fixed size. Keys share their timestamps, so a value may be refused without need.
 *
 * <p>An eviction lasts from {@link #begin} to {@link #end}, because a load in between may read from another cache that
 * still has its old entry.
 *
 * <p>Thread-safe.
 */
final class EvictionHistory {

    /** The permission to store one value. An eviction of its key revokes it. */
    static final class Write {
        final CacheValue value;
        private boolean isRunning;
        private boolean isRevoked;

        Write(CacheValue value) {
            this.value = value;
        }
    }

    private static final long ANY_KEY = 0;

    private final long[] keyEvictedAt = new long[1 << 16];
    private final long[] cacheClearedAt = new long[1 << 12];
    private final Set<Evictions> runningEvictions = new LinkedHashSet<>();
    private final Set<Write> writes = new LinkedHashSet<>();
    private volatile long time;

    /** The revoked writes whose values may be in their caches. */
    private final Set<Write> overtaken = new CopyOnWriteArraySet<>();

    /** Returns the logical time, which each eviction advances. Takes no lock. */
    long now() {
        return time;
    }

    boolean isCurrent(CacheSlot slot, long readAt) {
        long cache = slot.region().id();
        long key = slot.isPortable() ? slot.keyHash() : ANY_KEY;
        synchronized (this) {
            return keyEvictedAt[index(keyEvictedAt, 31 * cache + key)] <= readAt
                    && cacheClearedAt[index(cacheClearedAt, cache)] <= readAt
                    && cacheClearedAt[index(cacheClearedAt, Evictions.ALL)] <= readAt
                    && runningEvictions.stream().noneMatch(running -> running.contains(slot));
        }
    }

    private static int index(long[] timestamps, long hash) {
        return Long.hashCode(hash) & (timestamps.length - 1);
    }

    CompletableFuture<?> begin(Evictions evictions) {
        return begin(evictions, List.of());
    }

    /**
     * Begins the evictions, and registers writes that they do not revoke. The result completes when the running writes
     * that they overtake are undone.
     */
    CompletableFuture<?> begin(Evictions evictions, List<Write> ownWrites) {
        List<CompletableFuture<?>> undone = new ArrayList<>();
        synchronized (this) {
            ownWrites.forEach(write -> write.isRevoked = !isCurrent(write.value.slot(), write.value.readAt()));
            if (!evictions.isEmpty()) {
                runningEvictions.add(evictions);
                revoke(evictions, undone);
            }
            writes.addAll(ownWrites);
        }
        return CompletableFuture.allOf(undone.toArray(CompletableFuture<?>[]::new));
    }

    private void revoke(Evictions evictions, List<CompletableFuture<?>> undone) {
        for (Write write : writes) {
            write.isRevoked |= evictions.contains(write.value.slot());
            if (write.isRevoked && write.isRunning) {
                overtaken.add(write);
                undone.add(write.value.settled());
            }
        }
    }

    synchronized void end(Evictions evictions) {
        if (runningEvictions.remove(evictions)) {
            long next = time + 1;
            evictions.clears.keySet().forEach(cache -> cacheClearedAt[index(cacheClearedAt, cache)] = next);
            evictions.keys.forEach((cache, keys) -> {
                keyEvictedAt[index(keyEvictedAt, 31 * cache + ANY_KEY)] = next;
                keys.keySet().forEach(key -> keyEvictedAt[index(keyEvictedAt, 31 * cache + key)] = next);
            });
            time = next;
        }
    }

    /** Returns whether the value may be stored now. */
    synchronized boolean admit(Write write) {
        write.isRunning = !write.isRevoked;
        return write.isRunning;
    }

    /** Returns whether the stored value may stay. If not, the caller must remove it before it calls {@link #forget}. */
    synchronized boolean keep(Write write) {
        return !write.isRevoked && writes.remove(write);
    }

    synchronized void forget(Write write) {
        overtaken.remove(write);
        writes.remove(write);
    }

    /** Takes no lock. */
    boolean hasOvertakenWrites() {
        return !overtaken.isEmpty();
    }

    /** Whether the slot may hold an outdated value that is about to be removed. Takes no lock. */
    boolean isOvertaken(CacheSlot slot) {
        return overtaken.stream().anyMatch(write -> write.value.slot().equals(slot));
    }
}
