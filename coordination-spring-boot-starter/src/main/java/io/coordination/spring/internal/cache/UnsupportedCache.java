package io.coordination.spring.internal.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.support.NoOpCache;

/** Stands in for a cache that cannot be kept free of stale entries. Each read is a miss, and changes are passed on. */
final class UnsupportedCache extends NoOpCache {

    private final Cache target;

    UnsupportedCache(Cache target) {
        super(target.getName());
        this.target = target;
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        target.put(key, value);
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        return target.putIfAbsent(key, value);
    }

    @Override
    public void evict(Object key) {
        target.evict(key);
    }

    @Override
    public boolean evictIfPresent(Object key) {
        return target.evictIfPresent(key);
    }

    @Override
    public void clear() {
        target.clear();
    }

    @Override
    public boolean invalidate() {
        return target.invalidate();
    }
}
