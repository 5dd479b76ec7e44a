package io.coordination.spring.internal.cache;

import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.Map;
import javax.cache.configuration.CompleteConfiguration;
import org.ehcache.spi.loaderwriter.CacheLoaderWriterConfiguration;

/** The supported kinds of local caches. The methods take the native cache, and do not change its statistics of hits. */
@SuppressWarnings("unchecked") // Spring declares all keys and values as Object
enum LocalProvider {
    MAP("org.springframework.cache.concurrent.ConcurrentMapCache") {
        @Override
        boolean contains(Object cache, Object key) {
            return ((Map<?, ?>) cache).containsKey(key);
        }

        @Override
        void remove(Object cache, Object key) {
            ((Map<?, ?>) cache).remove(key);
        }

        @Override
        void clear(Object cache) {
            ((Map<?, ?>) cache).clear();
        }

        @Override
        boolean hasLoader(Object cache) {
            return false;
        }
    },
    CAFFEINE("org.springframework.cache.caffeine.CaffeineCache") {
        @Override
        boolean contains(Object cache, Object key) {
            return asMap(cache).containsKey(key);
        }

        @Override
        void remove(Object cache, Object key) {
            asMap(cache).remove(key);
        }

        @Override
        void clear(Object cache) {
            asMap(cache).clear();
        }

        @Override
        boolean hasLoader(Object cache) {
            return cache instanceof LoadingCache;
        }

        private Map<?, ?> asMap(Object cache) {
            return ((com.github.benmanes.caffeine.cache.Cache<?, ?>) cache).asMap();
        }
    },
    JCACHE("org.springframework.cache.jcache.JCacheCache") {
        @Override
        boolean contains(Object cache, Object key) {
            return ((javax.cache.Cache<Object, ?>) cache).containsKey(key);
        }

        @Override
        void remove(Object cache, Object key) {
            if (!((javax.cache.Cache<?, ?>) cache).isClosed()) {
                ((javax.cache.Cache<Object, ?>) cache).remove(key);
            }
        }

        @Override
        void clear(Object cache) {
            if (!((javax.cache.Cache<?, ?>) cache).isClosed()) {
                ((javax.cache.Cache<?, ?>) cache).clear();
            }
        }

        /** With a writer, an eviction would also delete the data behind the cache. */
        @Override
        boolean hasLoader(Object cache) {
            if (cache.getClass().getName().startsWith("org.ehcache.")) {
                // A cache from ehcache.xml has no CompleteConfiguration
                org.ehcache.Cache<?, ?> ehcache = ((javax.cache.Cache<?, ?>) cache).unwrap(org.ehcache.Cache.class);
                return ehcache.getRuntimeConfiguration().getServiceConfigurations().stream()
                        .anyMatch(CacheLoaderWriterConfiguration.class::isInstance);
            }
            CompleteConfiguration<?, ?> configuration =
                    ((javax.cache.Cache<?, ?>) cache).getConfiguration(CompleteConfiguration.class);
            return configuration.isReadThrough() || configuration.isWriteThrough();
        }
    };

    /** The name of Spring's adapter, whose library is optional. */
    final String className;

    LocalProvider(String className) {
        this.className = className;
    }

    abstract boolean contains(Object cache, Object key);

    abstract void remove(Object cache, Object key);

    abstract void clear(Object cache);

    abstract boolean hasLoader(Object cache);
}
