package io.coordination.spring.internal.cache;

import io.coordination.runtime.LogText;
import org.springframework.cache.Cache;

/** A selected cache cannot be kept free of stale entries. */
final class UnsupportedCacheException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    UnsupportedCacheException(Cache cache, String requirement, String remedy) {
        super("The cache \"" + LogText.of(cache.getName()) + "\" must " + requirement + ". " + remedy
                + ", or leave it out of coordination.caches.names.");
    }
}
