package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheChanges;
import io.coordination.cache.internal.CacheCoordinator;
import io.coordination.cache.internal.CacheSlot;
import io.coordination.cache.internal.CacheValue;
import io.coordination.spring.internal.cache.CacheTransactions.Failures;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache.ValueWrapper;

/** The cache of one blocking call of a {@code @Cacheable} method. It misses once, and its {@code put} fills that miss. */
final class CacheableView extends CoordinatedCache {

    private record Miss(Object key, CacheSlot slot, long time, Failures failures) {}

    private @Nullable Miss miss;

    CacheableView(Parts parts) {
        super(parts);
    }

    /** An expression can read other keys, through {@code #root.caches}. */
    private @Nullable Miss missOf(Object key) {
        return miss != null && miss.key.equals(key) ? miss : null;
    }

    @Override
    @Nullable
    ValueWrapper read(Object key) {
        return missOf(key) == null ? super.read(key) : null;
    }

    @Override
    void onMiss(Object key) {
        if (missOf(key) == null) {
            miss = new Miss(
                    key,
                    slot(key),
                    parts.transactions().readTime(),
                    parts.transactions().failures());
        }
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        Miss filled = missOf(key);
        submit(new CacheChanges()
                .fill(
                        filled == null
                                ? new CacheValue(slot(key), value, CacheCoordinator.UNKNOWN_TIME)
                                : new CacheValue(filled.slot, value, unlessRolledBack(filled.time, filled.failures))));
    }
}
