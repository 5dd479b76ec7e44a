package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheChanges;
import io.coordination.cache.internal.CacheCoordinator;
import io.coordination.spring.internal.cache.CacheStorage.Slot;
import io.coordination.spring.internal.cache.CacheTransactions.Failures;
import org.jspecify.annotations.Nullable;

/** The cache of one blocking call of a {@code @Cacheable} method. Its {@code put} fills its miss. */
final class CacheableView extends CoordinatedCache {

    private record Miss(Object key, Slot slot, long time, Failures failures) {}

    private @Nullable Miss miss;

    CacheableView(Parts parts) {
        super(parts);
    }

    /** An expression can read other keys, through {@code #root.caches}. */
    private @Nullable Miss missOf(Object key) {
        return miss != null && miss.key.equals(key) ? miss : null;
    }

    @Override
    void onMiss(Object key) {
        if (missOf(key) == null) {
            miss = new Miss(
                    key,
                    slot(key),
                    loadTime(currentUnit()),
                    parts.transactions().failures());
        }
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        Miss filled = missOf(key);
        long readAt = filled == null ? CacheCoordinator.UNKNOWN_TIME : unlessRolledBack(filled.time, filled.failures);
        submit(new CacheChanges().fill(loaded(filled == null ? slot(key) : filled.slot, value, readAt, currentUnit())));
    }
}
