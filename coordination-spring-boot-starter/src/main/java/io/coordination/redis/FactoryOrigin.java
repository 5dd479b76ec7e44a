package io.coordination.redis;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisNode;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.util.ClassUtils;

/**
 * Where a factory gets its connections at present. It changes when the factory behind a proxy is replaced, or is restarted with other settings. It does not change when an application selects a tenant's database.
 *
 * @param target the factory behind all proxies
 * @param client Lettuce's client or Jedis's server, or null if the factory is stopped or of an unknown kind
 */
record FactoryOrigin(Object target, @Nullable Object client) {

    static final boolean HAS_LETTUCE =
            ClassUtils.isPresent("io.lettuce.core.RedisClient", FactoryOrigin.class.getClassLoader());

    static FactoryOrigin of(RedisConnectionFactory factory) {
        Object target = unwrap(factory);
        if (HAS_LETTUCE && target instanceof LettuceConnectionFactory lettuce) {
            try {
                return new FactoryOrigin(target, lettuce.getNativeClient());
            } catch (IllegalStateException stopped) {
                return new FactoryOrigin(target, null);
            }
        }
        return new FactoryOrigin(
                target,
                target instanceof JedisConnectionFactory jedis ? List.of(jedis.getHostName(), jedis.getPort()) : null);
    }

    private static Object unwrap(Object factory) {
        try {
            Object target =
                    factory instanceof Advised proxy ? proxy.getTargetSource().getTarget() : null;
            return target == null ? factory : unwrap(target);
        } catch (Exception failure) {
            throw new IllegalStateException("The Redis connection factory behind a proxy is not available.", failure);
        }
    }

    /** Returns the servers and the database that are configured, without credentials, or null if they are unknown. */
    @Nullable
    String address() {
        if (HAS_LETTUCE && target instanceof LettuceConnectionFactory lettuce) {
            return address(
                    lettuce.getClusterConfiguration(),
                    lettuce.getSentinelConfiguration(),
                    lettuce.getHostName() + ":" + lettuce.getPort(),
                    lettuce.getDatabase());
        }
        return target instanceof JedisConnectionFactory jedis
                ? address(
                        jedis.getClusterConfiguration(),
                        jedis.getSentinelConfiguration(),
                        jedis.getHostName() + ":" + jedis.getPort(),
                        jedis.getDatabase())
                : null;
    }

    private static String address(
            @Nullable RedisClusterConfiguration cluster,
            @Nullable RedisSentinelConfiguration sentinel,
            String server,
            int database) {
        if (cluster != null) {
            return describe(cluster.getClusterNodes());
        }
        return (sentinel == null
                        ? server
                        : Objects.requireNonNull(sentinel.getMaster()).getName() + "@"
                                + describe(sentinel.getSentinels()))
                + "/" + database;
    }

    private static String describe(Set<RedisNode> nodes) {
        return nodes.stream().map(RedisNode::asString).sorted().collect(Collectors.joining(","));
    }
}
