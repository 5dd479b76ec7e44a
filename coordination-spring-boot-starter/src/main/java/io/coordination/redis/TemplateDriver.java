package io.coordination.redis;

import io.coordination.redis.RedisDriver.Invocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisClusterConnection;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * A driver for any Spring Data Redis client. It relies on the client to apply timeouts and to replace broken
 * connections, both of which Jedis does by default.
 */
final class TemplateDriver implements RedisDriver {

    private final RedisConnectionFactory connections;
    private final StringRedisTemplate redis;
    private volatile @Nullable Boolean isCluster;

    TemplateDriver(RedisConnectionFactory connections) {
        this.connections = connections;
        this.redis = new StringRedisTemplate(connections);
        // Avoids creating a proxy for each call
        this.redis.setExposeConnection(true);
    }

    @Override
    public boolean isCluster() {
        Boolean cached = isCluster;
        if (cached == null) {
            try (RedisConnection connection = connections.getConnection()) {
                cached = connection instanceof RedisClusterConnection;
            }
            isCluster = cached;
        }
        return cached;
    }

    @Override
    public boolean isAsynchronous() {
        return false;
    }

    /**
     * Sends an invocation individually if it failed in the pipeline. This loads the script and follows a slot that has
     * moved.
     */
    @Override
    public List<CompletableFuture<List<?>>> run(Script script, List<Invocation> invocations) {
        Map<Invocation, List<?>> pipelined =
                invocations.size() > 1 ? JedisAccess.pipeline(connections, script, invocations) : Map.of();
        List<CompletableFuture<List<?>>> replies = new ArrayList<>();
        RuntimeException failure = null;
        for (Invocation invocation : invocations) {
            List<?> reply = pipelined.get(invocation);
            if (reply == null && failure == null) {
                try {
                    reply = redis.execute(
                            script.redisScript(),
                            invocation.keys(),
                            invocation.arguments().toArray());
                } catch (RuntimeException e) {
                    // Each further attempt could block for a full timeout
                    failure = e;
                }
            }
            replies.add(
                    reply != null
                            ? CompletableFuture.completedFuture(reply)
                            : CompletableFuture.failedFuture(
                                    Objects.requireNonNull(failure, "A script must return a reply.")));
        }
        return replies;
    }

    /** In a cluster, each property name is prefixed with the address of its server and a dot. */
    @Override
    public List<Properties> info(String section) {
        RedisCallback<Properties> query =
                connection -> connection.serverCommands().info(section);
        Properties info = Objects.requireNonNullElseGet(redis.execute(query), Properties::new);
        Map<String, Properties> byServer = new HashMap<>();
        for (String name : info.stringPropertyNames()) {
            int dot = name.lastIndexOf('.');
            byServer.computeIfAbsent(name.substring(0, dot + 1), server -> new Properties())
                    .setProperty(name.substring(dot + 1), info.getProperty(name));
        }
        return List.copyOf(byServer.values());
    }

    @Override
    public ChannelSubscription listen(String channel, Consumer<String> receiver) {
        return TemplateSubscription.start(connections.getConnection(), channel, receiver);
    }

    @Override
    public void close() {}
}
