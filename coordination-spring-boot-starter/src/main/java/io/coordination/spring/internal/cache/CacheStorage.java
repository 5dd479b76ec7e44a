package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheRegion;
import io.coordination.cache.internal.CacheSlot;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache.ValueWrapper;

/** Finds the entries of one of the application's caches. The result may depend on the tenant of the calling thread. */
interface CacheStorage {

    CacheRegion region();

    Slot slot(Object key);

    /** Returns a storage that keeps the calling thread's tenant on any thread. */
    default CacheStorage forCallingThread() {
        return this;
    }

    /** Refuses the read of an entry that an eviction would not find. */
    default void checkRead(Object key) {}

    interface Slot extends CacheSlot {

        /** Reads the entry after a miss. May block. */
        @Nullable
        ValueWrapper readAgain();
    }
}
