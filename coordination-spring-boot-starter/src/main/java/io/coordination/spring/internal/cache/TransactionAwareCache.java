package io.coordination.spring.internal.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

/** Presents a coordinated cache as the one kind of decorator that Spring Boot's cache metrics look through. */
final class TransactionAwareCache extends TransactionAwareCacheDecorator {

    private final CoordinatedCache coordinated;

    private TransactionAwareCache(CoordinatedCache coordinated) {
        super(coordinated);
        this.coordinated = coordinated;
    }

    static Cache wrap(CoordinatedCache cache) {
        return new TransactionAwareCache(cache);
    }

    /** Also removes Spring's own decorators, because a coordinated cache does their work. */
    static Cache unwrap(Cache cache) {
        if (cache instanceof TransactionAwareCache own) {
            return own.coordinated;
        }
        return cache.getClass() == TransactionAwareCacheDecorator.class
                ? unwrap(((TransactionAwareCacheDecorator) cache).getTargetCache())
                : cache;
    }

    @Override
    public Cache getTargetCache() {
        return coordinated.parts.target();
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        coordinated.put(key, value);
    }

    @Override
    public void evict(Object key) {
        coordinated.evict(key);
    }

    @Override
    public void clear() {
        coordinated.clear();
    }
}
