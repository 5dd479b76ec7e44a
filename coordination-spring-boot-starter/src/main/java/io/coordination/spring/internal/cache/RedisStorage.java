package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheCounts;
import io.coordination.cache.internal.CacheRegion;
import io.coordination.cache.internal.CacheSlot;
import io.coordination.runtime.Workers;
import io.coordination.spring.internal.cache.CacheStorage.Slot;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.data.redis.cache.RedisCache;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.serializer.RedisSerializationContext.SerializationPair;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.util.ReflectionUtils;

/**
 * A {@link RedisCache}, with one region for each key prefix. The prefix may depend on the caller's tenant, so a slot
 * keeps the one with which it was created.
 *
 * <p>In Spring Data Redis 4, {@code put}, {@code evict} and {@code clear} return before Redis has answered. This class
 * uses their synchronous counterparts.
 */
final class RedisStorage implements CacheStorage {

    static final String CLASS_NAME = "org.springframework.data.redis.cache.RedisCache";

    private static final int KEYS_PER_HELPER = 8;
    private static final int MAX_HELPERS = 32;
    private static final Executor HELPERS = Workers.atMost(MAX_HELPERS, 10_000, "coordination-cache-removal");
    private static final Method CREATE_KEY =
            Objects.requireNonNull(ReflectionUtils.findMethod(RedisCache.class, "createCacheKey", Object.class));

    static {
        ReflectionUtils.makeAccessible(CREATE_KEY);
    }

    private final RedisCache target;
    private final CacheCounts counts;
    private final Consumer<CacheRegion> usedRegions;

    RedisStorage(Cache target, CacheCounts counts, Consumer<CacheRegion> usedRegions) {
        this.target = (RedisCache) target;
        this.counts = counts;
        this.usedRegions = usedRegions;
        RedisCacheChecks.requireFixedServer(this.target);
    }

    @Override
    public Region region() {
        Region region = new Region(
                target.getName(),
                target.getNativeCache(),
                target.getCacheConfiguration(),
                RedisCacheChecks.serializedPrefix(target),
                counts);
        usedRegions.accept(region);
        return region;
    }

    @Override
    public Slot slot(Object key) {
        return new RedisSlot(region(), key);
    }

    /** Also registers the region, so that an instance that only has hits clears it after a crash of another. */
    @Override
    public void checkRead(Object key) {
        RedisCacheChecks.requireSerializedAs(target, redisKeyOf(target, key), new RedisSlot(region(), key).redisKey);
    }

    @Override
    public CacheStorage forCallingThread() {
        Region region = region();
        return new CacheStorage() {
            @Override
            public CacheRegion region() {
                return region;
            }

            @Override
            public Slot slot(Object key) {
                return new RedisSlot(region, key);
            }
        };
    }

    private static String redisKeyOf(Cache cache, Object key) {
        return String.valueOf(ReflectionUtils.invokeMethod(CREATE_KEY, cache, key));
    }

    record Region(
            String name,
            RedisCacheWriter writer,
            RedisCacheConfiguration configuration,
            String prefix,
            CacheCounts counts)
            implements CacheRegion {

        @Override
        public long id() {
            return KeyHash.of("shared " + name);
        }

        @Override
        public boolean isShared() {
            return true;
        }

        @Override
        public boolean recognizes(long keyHash) {
            return true;
        }

        @Override
        public void evict(long keyHash) {}

        /** Spring deletes one key in each round trip, so threads share the work. Each stops at its first failure. */
        @Override
        public void remove(Collection<CacheSlot> slots) {
            Queue<CacheSlot> remaining = new ConcurrentLinkedQueue<>(slots);
            Runnable removal = () -> {
                for (CacheSlot slot = remaining.poll(); slot != null; slot = remaining.poll()) {
                    slot.remove();
                }
            };
            CompletableFuture<?>[] helpers =
                    new CompletableFuture<?>[Math.min(slots.size() / KEYS_PER_HELPER, MAX_HELPERS)];
            Arrays.setAll(helpers, index -> CompletableFuture.runAsync(removal, HELPERS));
            removal.run();
            CompletableFuture.allOf(helpers).join();
        }

        @Override
        public void clear() {
            // The prefix becomes part of a pattern
            withPrefix(prefix.replaceAll("[*?\\[\\]\\\\]", "\\\\$0")).invalidate();
        }

        private Cache withPrefix(String fixed) {
            return new RedisCache(
                    name,
                    writer,
                    configuration
                            .computePrefixWith(cache -> fixed)
                            .serializeKeysWith(SerializationPair.fromSerializer(RedisSerializer.string()))) {};
        }
    }

    private static final class RedisSlot implements Slot {
        private final Region region;
        private final Object key;
        private final Cache cache;
        private final String redisKey;
        private final long keyHash;

        RedisSlot(Region region, Object key) {
            this.region = region;
            this.key = key;
            this.cache = region.withPrefix(region.prefix);
            this.redisKey = redisKeyOf(cache, key);
            this.keyHash = KeyHash.of(redisKey);
        }

        @Override
        public CacheRegion region() {
            return region;
        }

        @Override
        public long keyHash() {
            return keyHash;
        }

        @Override
        public boolean isPortable() {
            return true;
        }

        /** The application may have modified the key since. */
        private boolean hasSameKey() {
            return redisKeyOf(cache, key).equals(redisKey);
        }

        @Override
        public @Nullable ValueWrapper readAgain() {
            return hasSameKey() ? cache.get(key) : null;
        }

        @Override
        public void put(@Nullable Object value) {
            if (hasSameKey()) {
                cache.putIfAbsent(key, value);
            }
        }

        @Override
        public void remove() {
            region.withPrefix("").evictIfPresent(redisKey);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof RedisSlot slot && redisKey.equals(slot.redisKey) && region.equals(slot.region);
        }

        @Override
        public int hashCode() {
            return redisKey.hashCode();
        }
    }
}
