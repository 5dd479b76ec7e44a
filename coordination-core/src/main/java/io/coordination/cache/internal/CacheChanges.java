package io.coordination.cache.internal;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Changes that take effect together: first the evictions, then the values. Bounded, and not thread-safe. */
public final class CacheChanges {

    private static final int MAX_VALUES = 10_000;

    final Map<CacheRegion, Set<CacheSlot>> evictions = new LinkedHashMap<>();
    final Map<CacheRegion, ClearReason> clears = new LinkedHashMap<>();
    final Map<CacheSlot, CacheValue> values = new LinkedHashMap<>();

    public CacheChanges evict(CacheSlot slot) {
        CacheValue outdated = values.remove(slot);
        if (outdated != null) {
            outdated.discard();
        }
        if (!clears.containsKey(slot.region())) {
            Set<CacheSlot> slots = evictions.computeIfAbsent(slot.region(), region -> new LinkedHashSet<>());
            slots.add(slot);
            if (slots.size() > Evictions.MAX_SIZE) {
                clear(slot.region(), ClearReason.TOO_MANY_KEYS);
            }
        }
        return this;
    }

    public CacheChanges clear(CacheRegion region, ClearReason reason) {
        discardValues(value -> value.slot().region().equals(region));
        evictions.remove(region);
        clears.put(region, reason);
        return this;
    }

    /** Adds the new value of data that has changed. */
    public CacheChanges put(CacheValue value) {
        evict(value.slot());
        return keepIf(true, value);
    }

    /** Adds a loaded value. After an eviction of its key it is discarded, because the data may change only later. */
    public CacheChanges fill(CacheValue value) {
        return keepIf(!evicts(value.slot()), value);
    }

    private CacheChanges keepIf(boolean isCurrent, CacheValue value) {
        if (!isCurrent || values.size() >= MAX_VALUES || values.putIfAbsent(value.slot(), value) != null) {
            value.discard();
        }
        return this;
    }

    /** Adds later changes, whose values count as read no later than the given time. */
    void addAll(CacheChanges later, long readAt) {
        addEvictions(later);
        later.values.forEach((slot, value) -> keepIf(
                later.evicts(slot) || !evicts(slot),
                new CacheValue(slot, value.value(), Math.min(readAt, value.readAt()), value.settled())));
    }

    public CacheChanges addEvictions(CacheChanges later) {
        later.clears.forEach(this::clear);
        later.evictions.values().forEach(slots -> slots.forEach(this::evict));
        return this;
    }

    CacheChanges onlyEvictions() {
        return new CacheChanges().addEvictions(this);
    }

    CacheChanges onlyLocalEvictions() {
        CacheChanges local = onlyEvictions();
        local.clears.keySet().removeIf(CacheRegion::isShared);
        local.evictions.keySet().removeIf(CacheRegion::isShared);
        return local;
    }

    public void discardValues(Predicate<CacheValue> filter) {
        for (CacheValue value : values.values().stream().filter(filter).toList()) {
            values.remove(value.slot());
            value.discard();
        }
    }

    boolean evicts(CacheSlot slot) {
        return clears.containsKey(slot.region())
                || evictions.getOrDefault(slot.region(), Set.of()).contains(slot);
    }

    public boolean hasEvictions() {
        return !evictions.isEmpty() || !clears.isEmpty();
    }

    boolean evictsSeveralEntries() {
        return !clears.isEmpty()
                || evictions.values().stream().mapToInt(Set::size).sum() > 1;
    }

    public boolean isEmpty() {
        return !hasEvictions() && values.isEmpty();
    }

    List<CacheRegion> evictedRegions(Predicate<CacheRegion> filter) {
        return Stream.concat(clears.keySet().stream(), evictions.keySet().stream())
                .filter(filter)
                .toList();
    }

    boolean evictsFromSharedCache() {
        return !evictedRegions(CacheRegion::isShared).isEmpty();
    }

    /** Whether applying the changes needs the network. */
    public boolean touchesSharedCache() {
        return evictsFromSharedCache()
                || values.keySet().stream().anyMatch(slot -> slot.region().isShared());
    }

    void countClears() {
        clears.forEach((region, reason) -> region.counts().clears(reason).increment());
    }

    /** Returns the hashes of the evictions. A key without a usable hash becomes a clear. */
    Evictions toHashes(Predicate<CacheSlot> hasUsableHash) {
        Evictions hashes = new Evictions();
        clears.forEach((region, reason) -> hashes.clear(region.id(), reason));
        evictions.forEach((region, slots) -> slots.forEach(slot -> {
            if (hasUsableHash.test(slot)) {
                hashes.evict(region.id(), slot.keyHash());
            } else {
                hashes.clear(region.id(), ClearReason.UNSUPPORTED_KEY);
            }
        }));
        return hashes;
    }
}
