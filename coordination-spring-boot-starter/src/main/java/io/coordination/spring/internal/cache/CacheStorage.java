package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheRegion;
import io.coordination.cache.internal.CacheSlot;
import io.coordination.spring.internal.cache.CacheStorage.Slot;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache.ValueWrapper;

/** Finds the entries of one of the application's caches. The result may depend on the tenant of the calling thread. */
interface CacheStorage {

    CacheRegion region();

    Slot slot(CacheRegion region, Object key);

    Customization customization();

    /** Whether a read of the cache loads and stores a missing value. Must be called before each read. */
    boolean loadsOnRead();

    interface Slot extends CacheSlot {

        /** Assumed for a cache that does not tell its time to live. */
        Duration UNKNOWN_TIME_TO_LIVE = Duration.ofSeconds(1);

        Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

        Customization customization();

        /** Reads the entry without the cache's own loader. May block. */
        @Nullable
        ValueWrapper readAgain();

        Duration timeToLive(@Nullable Object value);

        /** Captures the value as the cache would. Throws if that is not possible. */
        ValueSnapshot snapshot(Object value);

        void store(@Nullable Object value);

        @Override
        default void put(@Nullable Object value) {
            ValueWrapper stored = HeldValue.toStore(value);
            if (stored == null) {
                region().counts().discardedLoads.increment();
            } else {
                store(stored.get());
            }
        }

        /** Reports that the cache's own loader may have stored a value. */
        default void onLoaded() {}
    }
}
