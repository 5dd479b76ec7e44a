package io.coordination.spring.internal.cache;

import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.Policy;
import io.coordination.spring.internal.cache.CacheStorage.Slot;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.cache.configuration.CompleteConfiguration;
import org.ehcache.spi.loaderwriter.CacheLoaderWriterConfiguration;
import org.springframework.cache.Cache;
import org.springframework.util.ClassUtils;

/** The traits of a cache that Spring's interface hides. Only the classes of the library in use are loaded. */
@SuppressWarnings("unchecked") // Spring declares all keys and values as Object
record NativeCache(
        Predicate<Object> contains,
        Consumer<Object> remove,
        Runnable clear,
        BiFunction<Object, Object, Duration> timeToLive,
        long capacity,
        Source source) {

    /** How the cache itself reaches the data behind it. */
    enum Source {
        NONE,
        LOADER,
        WRITER
    }

    private static final boolean HAS_JCACHE =
            ClassUtils.isPresent("javax.cache.Cache", NativeCache.class.getClassLoader());

    static boolean isJCache(Object cache) {
        return HAS_JCACHE && cache instanceof javax.cache.Cache;
    }

    static boolean isInMemory(Object cache) {
        return isCaffeine(cache) || cache instanceof Map && !isRedisson(cache);
    }

    static boolean isRedisson(Object cache) {
        return cache.getClass().getName().startsWith("org.redisson.");
    }

    private static boolean isCaffeine(Object cache) {
        return cache.getClass().getName().startsWith("com.github.benmanes.caffeine.cache.") && !(cache instanceof Map);
    }

    /** @param cache a native cache that is in memory or a JCache, or else Spring's cache */
    static NativeCache of(Object cache) {
        if (cache instanceof Cache other) {
            return new NativeCache(
                    key -> true,
                    other::evict,
                    other::clear,
                    (key, value) -> Slot.UNKNOWN_TIME_TO_LIVE,
                    Long.MAX_VALUE,
                    Source.NONE);
        } else if (cache instanceof Map<?, ?> map) {
            return ofMap(
                    map,
                    map instanceof ConcurrentHashMap ? Slot.FOREVER : Slot.UNKNOWN_TIME_TO_LIVE,
                    Long.MAX_VALUE,
                    Source.NONE);
        }
        return isCaffeine(cache) ? ofCaffeine(cache) : ofJCache(cache);
    }

    private static NativeCache ofMap(Map<?, ?> map, Duration timeToLive, long capacity, Source source) {
        return new NativeCache(map::containsKey, map::remove, map::clear, (key, value) -> timeToLive, capacity, source);
    }

    private static NativeCache ofCaffeine(Object cache) {
        var caffeine = (com.github.benmanes.caffeine.cache.Cache<Object, Object>) cache;
        Policy<Object, Object> policy = caffeine.policy();
        Duration timeToLive = Stream.concat(policy.expireAfterWrite().stream(), policy.expireAfterAccess().stream())
                .map(Policy.FixedExpiration::getExpiresAfter)
                .min(Duration::compareTo)
                .orElse(policy.expireVariably().isPresent() ? Slot.UNKNOWN_TIME_TO_LIVE : Slot.FOREVER);
        long capacity = policy.eviction().map(Policy.Eviction::getMaximum).orElse(Long.MAX_VALUE);
        return ofMap(
                caffeine.asMap(), timeToLive, capacity, cache instanceof LoadingCache ? Source.LOADER : Source.NONE);
    }

    private static NativeCache ofJCache(Object cache) {
        var jcache = (javax.cache.Cache<Object, Object>) cache;
        BiFunction<Object, Object, Duration> timeToLive = (key, value) -> Slot.UNKNOWN_TIME_TO_LIVE;
        Source source;
        if (jcache.isClosed()) {
            return of(new HashMap<>());
        } else if (cache.getClass().getName().startsWith("org.ehcache.")) {
            // A cache from ehcache.xml has no CompleteConfiguration
            var configuration = ((org.ehcache.Cache<Object, Object>) jcache.unwrap(org.ehcache.Cache.class))
                    .getRuntimeConfiguration();
            timeToLive = configuration.getExpiryPolicy()::getExpiryForCreation;
            source = configuration.getServiceConfigurations().stream()
                            .anyMatch(CacheLoaderWriterConfiguration.class::isInstance)
                    ? Source.WRITER
                    : Source.NONE;
        } else {
            CompleteConfiguration<?, ?> configuration = jcache.getConfiguration(CompleteConfiguration.class);
            source = configuration.isWriteThrough()
                    ? Source.WRITER
                    : configuration.isReadThrough() ? Source.LOADER : Source.NONE;
        }
        return new NativeCache(jcache::containsKey, jcache::remove, jcache::clear, timeToLive, Long.MAX_VALUE, source);
    }
}
