package io.coordination.cache.internal;

import java.util.Collection;

/** The entries that one clear removes. Implementations are thread-safe, and may block or throw. */
public interface CacheRegion {

    /** Identifies the cache on all instances. Several regions may have the same id, such as those of tenants. */
    long id();

    CacheCounts counts();

    /** Whether all instances read the same entries. */
    boolean isShared();

    /** Returns false only if the region cannot have any entry yet. */
    default boolean isUsed() {
        return true;
    }

    /** Whether this instance uses keys with the structure of the given one. Another version may use other keys. */
    boolean recognizes(long keyHash);

    /** Removes this instance's own copies of the entries whose key has the hash. */
    void evict(long keyHash);

    default void remove(Collection<CacheSlot> slots) {
        slots.forEach(CacheSlot::remove);
    }

    void clear();
}
