package io.coordination.cache.internal;

import java.util.Collection;

/** The entries that one clear removes. Implementations are thread-safe, and may block or throw. */
public interface CacheRegion {

    /** Identifies the cache on all instances. Several regions may have the same id, such as those of tenants. */
    long id();

    /** Like the id, but differs between the regions of a shared cache. */
    default long scope() {
        return id();
    }

    CacheCounts counts();

    /** Whether all instances read the same entries. */
    boolean isShared();

    /** Returns the largest number of entries that the region is known to hold. */
    default long capacity() {
        return Long.MAX_VALUE;
    }

    /** Whether a clear that the application has not requested is sure to delete only entries of this region. */
    boolean isClearable();

    /** Returns false only if the region cannot have any entry yet. */
    default boolean isUsed() {
        return true;
    }

    /** Whether this instance uses keys with the structure of the given one. Another version may use other keys. */
    default boolean recognizes(long keyHash) {
        return true;
    }

    /** Removes this instance's own copies of an entry, unless their value has the given hash. */
    default void evict(long keyHash, long valueHash) {}

    default void remove(Collection<CacheSlot> slots) {
        slots.forEach(CacheSlot::remove);
    }

    void clear(ClearReason reason);
}
