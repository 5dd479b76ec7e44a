package io.coordination.cache.internal;

import org.jspecify.annotations.Nullable;

/**
 * One key in one region. Slots for the same entry are equal. Any thread may call the methods, which return when their
 * change is visible. After an exception, the change may or may not have happened.
 */
public interface CacheSlot {

    /** The hash of a value that equals no other. */
    long NO_HASH = 0;

    CacheRegion region();

    /** The same for equal keys. A collision only causes a needless eviction. */
    long keyHash();

    /** Whether other instances compute the same hash. */
    default boolean isPortable() {
        return true;
    }

    /** Returns a hash by which other instances recognize that they already have the value. */
    default long hashOf(@Nullable Object value) {
        return NO_HASH;
    }

    void put(@Nullable Object value);

    void remove();
}
