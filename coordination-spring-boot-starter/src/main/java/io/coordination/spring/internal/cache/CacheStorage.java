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

    /** Makes the region known, so that an instance that only has hits also clears it after a crash of another. */
    default void onRead() {}

    interface Slot extends CacheSlot {

        /** Reads the entry after a miss. May block. */
        @Nullable
        ValueWrapper readAgain();

        /** Whether equal slots are known to be the same entry. A subclass of a cache might add a tenant to the key. */
        boolean isExact();
    }
}
