package io.coordination.cache.internal;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Changes that take effect together: first the evictions, then the values. Not thread-safe. */
public final class CacheChanges {

    static final int MAX_KEYS = 100_000;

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
            if (slots.size() > (slot.region().isShared() ? MAX_KEYS : Evictions.MAX_SIZE)) {
                clear(slot.region(), ClearReason.TOO_MANY_KEYS);
            }
        }
        return this;
    }

    public CacheChanges clear(CacheRegion region, ClearReason reason) {
        if (reason == ClearReason.REQUESTED || region.isClearable()) {
            discardValues(value -> value.slot().region().equals(region));
            evictions.remove(region);
            clears.put(region, reason);
        }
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
        CacheValue dropped = isCurrent && hasRoomFor(value.slot()) ? values.put(value.slot(), value) : value;
        if (dropped != null) {
            dropped.discard();
        }
        return this;
    }

    private boolean hasRoomFor(CacheSlot slot) {
        CacheRegion region = slot.region();
        long capacity = region.capacity();
        Stream<CacheSlot> neighbors =
                values.keySet().stream().filter(other -> other.region().equals(region));
        return values.containsKey(slot)
                || values.size() < MAX_VALUES && (values.size() < capacity || neighbors.count() < capacity);
    }

    void addAll(CacheChanges later) {
        addEvictions(later);
        later.values.forEach((slot, value) -> keepIf(later.evicts(slot) || !evicts(slot), value));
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

    /** Returns the hashes of the evictions. A key that is not portable becomes a clear. */
    Evictions toHashes(Predicate<CacheValue> isCurrent) {
        Evictions hashes = new Evictions();
        clears.forEach((region, reason) -> {
            hashes.clear(region.id(), reason);
            hashes.clear(region.scope(), reason);
        });
        evictions.forEach((region, slots) -> slots.forEach(slot -> {
            if (slot.isPortable()) {
                CacheValue value = values.get(slot);
                long hash = value != null && isCurrent.test(value) ? slot.hashOf(value.value()) : CacheSlot.NO_HASH;
                hashes.evict(region.id(), slot.keyHash(), hash);
            } else {
                hashes.clear(region.id(), ClearReason.UNSUPPORTED_KEY);
            }
        }));
        return hashes;
    }
}
