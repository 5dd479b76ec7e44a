package io.coordination.spring.internal.cache;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.coordination.cache.internal.CacheCounts;
import io.coordination.cache.internal.CacheRegion;
import io.coordination.cache.internal.CacheSlot;
import io.coordination.cache.internal.ClearReason;
import io.coordination.spring.internal.cache.CacheStorage.Slot;
import io.lettuce.core.LettuceFutures;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.api.async.RedisKeyAsyncCommands;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.support.NoOpCache;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.data.redis.RedisSystemException;
import org.springframework.data.redis.cache.RedisCache;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisClusterConnection;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisNode;
import org.springframework.data.redis.connection.lettuce.LettuceConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.serializer.RedisSerializationContext.SerializationPair;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.data.util.Streamable;
import org.springframework.util.ReflectionUtils;

/**
 * A {@link RedisCache}, with one region for each key prefix. The prefix may depend on the caller's tenant, so a slot
 * keeps the one with which it was created. Keys in Redis are handled as text with one character for each byte.
 *
 * <p>In Spring Data Redis 4, {@code put}, {@code evict} and {@code clear} return before Redis has answered. This class
 * uses their synchronous counterparts.
 */
final class RedisStorage implements CacheStorage {

    private static final int BATCH_SIZE = 1_000;
    private static final Pattern PLAIN_FACTORY =
            Pattern.compile("org\\.(springframework|redisson)\\..*\\.(Lettuce|Jedis|Redisson)ConnectionFactory");
    private static final Method CREATE_KEY = overridable("createCacheKey", Object.class);
    private static final Method SERIALIZE_KEY = overridable("serializeCacheKey", String.class);

    private final RedisCache target;
    private final Customization customization;
    private final CacheCounts counts;
    private final Consumer<CacheRegion> usedRegions;

    /** Null if the writer or its factory may choose a server by the calling thread. */
    private final @Nullable RedisConnectionFactory server;

    RedisStorage(Cache target, Customization ofClass, CacheCounts counts, Consumer<CacheRegion> usedRegions) {
        this.target = (RedisCache) target;
        this.counts = counts;
        this.usedRegions = usedRegions;
        // No method of a writer returns its factory, or runs SCAN in Spring Data Redis 3
        Object writer = target.getNativeCache();
        Object factory = writer.getClass().getSimpleName().equals("DefaultRedisCacheWriter")
                ? new DirectFieldAccessor(writer).getPropertyValue("connectionFactory")
                : null;
        this.server = factory != null
                        && PLAIN_FACTORY.matcher(factory.getClass().getName()).matches()
                ? (RedisConnectionFactory) factory
                : null;
        this.customization = server == null ? Customization.LOOKUPS : ofClass;
    }

    private static Method overridable(String name, Class<?> parameter) {
        Method method = Objects.requireNonNull(ReflectionUtils.findMethod(RedisCache.class, name, parameter));
        ReflectionUtils.makeAccessible(method);
        return method;
    }

    private static String redisKeyOf(Cache cache, Object key) {
        Object text = ReflectionUtils.invokeMethod(CREATE_KEY, cache, key);
        return new String((byte[]) ReflectionUtils.invokeMethod(SERIALIZE_KEY, cache, text), ISO_8859_1);
    }

    @Override
    public Customization customization() {
        return customization;
    }

    @Override
    public Region region() {
        Region region = new Region(
                target.getName(),
                target.getNativeCache(),
                server,
                redisKeyOf(target, "*"),
                customization != Customization.NONE,
                counts);
        usedRegions.accept(region);
        return region;
    }

    /** An asynchronous method gets its key on a thread that may have another prefix, or none. */
    @Override
    public Slot slot(CacheRegion region, Object key) {
        Region own = (Region) region;
        return new RedisSlot(
                this, own, key, hasCallingThread(own) ? redisKeyOf(target, key) : own.prefix() + withoutPrefix(key));
    }

    private boolean hasCallingThread(Region region) {
        try {
            return redisKeyOf(target, "*").equals(region.pattern);
        } catch (RuntimeException noTenant) {
            return false;
        }
    }

    private String withoutPrefix(Object key) {
        RedisCacheConfiguration bare = target.getCacheConfiguration()
                .disableKeyPrefix()
                .serializeKeysWith(SerializationPair.fromSerializer(RedisSerializer.string()));
        return redisKeyOf(new RedisCache(target.getName(), target.getNativeCache(), bare) {}, key);
    }

    /** Registers the region, so that an instance that only has hits clears it after a crash of another. */
    @Override
    public boolean loadsOnRead() {
        region();
        return false;
    }

    /** @param pattern what the cache itself deletes in a clear */
    record Region(
            String name,
            RedisCacheWriter writer,
            @Nullable RedisConnectionFactory server,
            String pattern,
            boolean isCustom,
            CacheCounts counts)
            implements CacheRegion {

        @Override
        public long id() {
            return KeyHash.of("shared " + name);
        }

        @Override
        public long scope() {
            return KeyHash.of(pattern);
        }

        @Override
        public boolean isShared() {
            return true;
        }

        /** Any other prefix, such as {@code user:}, may also begin the application's own keys. */
        @Override
        public boolean isClearable() {
            return server != null
                    && pattern.endsWith("::*")
                    && pattern.contains(new String(name.getBytes(UTF_8), ISO_8859_1));
        }

        String prefix() {
            return pattern.substring(0, pattern.length() - 1);
        }

        @Override
        public void remove(Collection<CacheSlot> slots) {
            if (slots.size() > 1 && !isCustom) {
                delete(connection -> slots.stream().map(slot -> ((RedisSlot) slot).redisKey.getBytes(ISO_8859_1)));
            } else {
                slots.forEach(CacheSlot::remove);
            }
        }

        @Override
        public void clear(ClearReason reason) {
            String literal = pattern.replaceAll("(?s)[*?\\[\\]\\\\](?=.)", "\\\\$0");
            if (isCustom && !isClearable()) {
                Customization.attempt(name, () -> clearWithWriter(literal));
            } else if (!isCustom && reason == ClearReason.REQUESTED) {
                clearWithWriter(literal);
            } else {
                clearWithScan(literal);
            }
        }

        /**
         * The application's writer has its own lock, statistics and batch strategy. But each strategy deletes keys of
         * several hash slots in one command, and the default one runs KEYS, so Redis may refuse it.
         */
        private void clearWithWriter(String literal) {
            try {
                at(literal, RedisCacheConfiguration.defaultCacheConfig()).invalidate();
            } catch (RedisSystemException | InvalidDataAccessApiUsageException refused) {
                if (server == null) {
                    throw refused;
                }
                clearWithScan(literal);
            }
        }

        private void clearWithScan(String literal) {
            ScanOptions options = ScanOptions.scanOptions()
                    .match(literal.getBytes(ISO_8859_1))
                    .count(BATCH_SIZE)
                    .build();
            delete(connection -> connection instanceof RedisClusterConnection cluster
                    ? Streamable.of(cluster.clusterGetNodes()).stream()
                            .filter(RedisNode::isMaster)
                            .flatMap(node -> cluster.scan(node, options).stream())
                    : connection.keyCommands().scan(options).stream());
        }

        private void delete(Function<RedisConnection, Stream<byte[]>> finder) {
            try (RedisConnection connection = Objects.requireNonNull(server).getConnection();
                    Stream<byte[]> found = finder.apply(connection)) {
                found.gather(Gatherers.windowFixed(BATCH_SIZE)).forEach(batch -> deleteBatch(connection, batch));
            }
        }

        /** One address may hide hash slots, so each key gets a command of its own. A cluster's client splits the command itself. */
        private void deleteBatch(RedisConnection connection, List<byte[]> keys) {
            if (connection instanceof RedisClusterConnection) {
                connection.keyCommands().del(keys.toArray(byte[][]::new));
            } else if (connection instanceof LettuceConnection lettuce
                    && server instanceof LettuceConnectionFactory factory) {
                LettuceCommands.delete(lettuce, keys, factory.getTimeout());
            } else {
                connection.openPipeline();
                keys.forEach(key -> connection.keyCommands().del(key));
                connection.closePipeline();
            }
        }

        /** Returns a cache that uses the given key in Redis for any key. */
        Cache at(String redisKey, RedisCacheConfiguration configuration) {
            return new RedisCache(name, writer, configuration.disableKeyPrefix()) {
                @Override
                protected byte[] serializeCacheKey(String ignored) {
                    return redisKey.getBytes(ISO_8859_1);
                }
            };
        }
    }

    /** Spring's pipeline would open a new connection each time. A separate class, because Lettuce is optional. */
    private static final class LettuceCommands {

        static void delete(LettuceConnection connection, List<byte[]> keys, long timeoutMillis) {
            RedisKeyAsyncCommands<byte[], byte[]> commands = connection.getNativeConnection();
            List<RedisFuture<Long>> replies =
                    keys.stream().map(key -> commands.del(key)).toList();
            replies.forEach(reply -> LettuceFutures.awaitOrCancel(reply, timeoutMillis, TimeUnit.MILLISECONDS));
        }
    }

    private record RedisSlot(RedisStorage storage, Region region, Object key, String redisKey) implements Slot {

        @Override
        public long keyHash() {
            return KeyHash.of(new String(redisKey.getBytes(ISO_8859_1), UTF_8));
        }

        @Override
        public Customization customization() {
            return storage.customization;
        }

        /** Returns a cache in which the key finds this entry. On a thread of another tenant, a custom class does not. */
        private Cache cache() {
            if (!region.isCustom) {
                return region.at(redisKey, storage.target.getCacheConfiguration());
            }
            return storage.hasCallingThread(region)
                            && redisKeyOf(storage.target, key).equals(redisKey)
                    ? storage.target
                    : new NoOpCache(region.name);
        }

        @Override
        public @Nullable ValueWrapper readAgain() {
            return cache().get(key);
        }

        @Override
        public Duration timeToLive(@Nullable Object value) {
            Duration configured =
                    storage.target.getCacheConfiguration().getTtlFunction().getTimeToLive(key, value);
            return configured.compareTo(Duration.ZERO) > 0
                    ? configured
                    : region.isCustom ? UNKNOWN_TIME_TO_LIVE : FOREVER;
        }

        @Override
        public ValueSnapshot snapshot(Object value) {
            SerializationPair<Object> values =
                    storage.target.getCacheConfiguration().getValueSerializationPair();
            ByteBuffer state = values.write(value);
            return new ValueSnapshot(state, () -> values.read(state.duplicate()));
        }

        @Override
        public void store(@Nullable Object value) {
            if (!region.isCustom) {
                cache().putIfAbsent(key, value);
            } else {
                cache().put(key, value);
                awaitEarlierCommands();
            }
        }

        @Override
        public void remove() {
            if (region.isCustom) {
                Customization.attempt(region.name, () -> {
                    cache().evict(key);
                    awaitEarlierCommands();
                });
            }
            if (storage.server != null) {
                region.at(redisKey, storage.target.getCacheConfiguration()).evictIfPresent("");
            }
        }

        /** Asynchronous commands share one connection. */
        private void awaitEarlierCommands() {
            if (region.writer.supportsAsyncRetrieve()) {
                region.writer
                        .retrieve(region.name, redisKey.getBytes(ISO_8859_1))
                        .join();
            }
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
