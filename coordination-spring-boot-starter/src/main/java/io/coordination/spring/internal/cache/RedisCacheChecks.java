package io.coordination.spring.internal.cache;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.data.redis.cache.RedisCache;
import org.springframework.data.redis.cache.RedisCacheConfiguration;

/**
 * Refuses a {@link RedisCache} whose entries only the caller's thread can find. Retries, clears after a crash and
 * asynchronous methods use other threads, which have no tenant.
 */
final class RedisCacheChecks {

    private static final String DEFAULT_WRITER = "org.springframework.data.redis.cache.DefaultRedisCacheWriter";

    /** These cannot choose a server or database by the calling thread. A subclass or a proxy can. */
    private static final Set<String> PLAIN_FACTORIES = Set.of(
            "org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory",
            "org.springframework.data.redis.connection.jedis.JedisConnectionFactory",
            "org.redisson.spring.data.connection.RedissonConnectionFactory");

    private RedisCacheChecks() {}

    static void requireFixedServer(RedisCache cache) {
        Object writer = cache.getNativeCache();
        if (!writer.getClass().getName().equals(DEFAULT_WRITER)) {
            throw new UnsupportedCacheException(
                    cache,
                    "use Spring's own RedisCacheWriter, because a "
                            + writer.getClass().getName() + " may change keys or delay evictions",
                    "Create the writer with a static method of RedisCacheWriter, and vary the time to live with a TtlFunction");
        }
        Object factory = new DirectFieldAccessor(writer).getPropertyValue("connectionFactory");
        String type = Objects.requireNonNull(factory).getClass().getName();
        if (!PLAIN_FACTORIES.contains(type)) {
            throw new UnsupportedCacheException(
                    cache,
                    "use a plain connection factory of Lettuce, Jedis or Redisson, because a " + type
                            + " may choose another Redis on a background thread",
                    "Give it such a factory, and separate any tenants by the key prefix or by one RedisCacheManager each");
        }
    }

    /** Returns how the calling thread's keys begin in Redis. The key serializer may add a prefix of its own. */
    static String serializedPrefix(RedisCache cache) {
        RedisCacheConfiguration configuration = cache.getCacheConfiguration();
        String prefix = configuration.getKeyPrefixFor(cache.getName());
        if (!configuration.usePrefix() || !prefix.contains(cache.getName())) {
            throw new UnsupportedCacheException(
                    cache,
                    "have a key prefix that contains its name, because clearing it would otherwise delete other keys in Redis",
                    "Give it such a prefix");
        }
        String serialized = StandardCharsets.UTF_8
                .decode(configuration.getKeySerializationPair().write(prefix))
                .toString();
        requireSerializedAs(cache, prefix + "*", serialized + "*");
        return serialized;
    }

    static void requireSerializedAs(RedisCache cache, String key, String expected) {
        ByteBuffer actual =
                cache.getCacheConfiguration().getKeySerializationPair().write(key);
        if (!actual.equals(StandardCharsets.UTF_8.encode(expected))) {
            throw new UnsupportedCacheException(
                    cache,
                    "have a key serializer that writes UTF-8 and adds at most a prefix, because evictions would otherwise miss its entries",
                    "Use a StringRedisSerializer, and change keys with a KeyGenerator");
        }
    }
}
