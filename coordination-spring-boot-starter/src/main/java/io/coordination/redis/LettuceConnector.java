package io.coordination.redis;

import io.coordination.runtime.Workers;
import io.coordination.runtime.internal.Delays;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * Opens connections with the application's Lettuce client, in addition to its shared connection and its pool. Each new
 * connection resolves the master again through Sentinel or DNS.
 */
final class LettuceConnector {

    /** @param onClose releases any other resources associated with the connection */
    record OpenConnection(
            StatefulConnection<byte[], byte[]> connection,
            RedisClusterAsyncCommands<byte[], byte[]> commands,
            Runnable onClose) {

        /**
         * Closes the connection and fails the pending commands, which Lettuce would otherwise send after reconnecting.
         */
        void close() {
            Object unused = closeIfOpen(connection);
            onClose.run();
        }
    }

    private final LettuceConnectionFactory factory;
    private final FollowedFactory followed;

    /**
     * Connects in the background, because Lettuce waits for an unresponsive server for the full command timeout, one
     * minute by default.
     */
    private final Executor connectExecutor = Workers.onDemand("coordination-redis-connect");

    private final Executor delayedExecutor =
            task -> Delays.after(Duration.ofSeconds(1)).execute(() -> connectExecutor.execute(task));
    private final AtomicBoolean isRefreshing = new AtomicBoolean();

    LettuceConnector(LettuceConnectionFactory factory, FollowedFactory followed) {
        this.followed = followed;
        this.factory = factory;
    }

    /**
     * Closes the connection unless it is already closed. Lettuce logs a warning if a connection is closed twice, and
     * the application's client closes all connections when it stops.
     */
    static CompletableFuture<?> closeIfOpen(StatefulConnection<?, ?> connection) {
        boolean isClosed = connection instanceof RedisChannelHandler<?, ?> handler && handler.isClosed();
        return isClosed ? CompletableFuture.completedFuture(true) : connection.closeAsync();
    }

    /** Opens a connection for commands. The returned future completes within {@link RedisDriver#TIMEOUT}. */
    CompletableFuture<OpenConnection> connect() {
        return openWithTimeout(this::open, OpenConnection::close);
    }

    /** Opens a connection for subscriptions. The returned future completes within {@link RedisDriver#TIMEOUT}. */
    CompletableFuture<StatefulRedisPubSubConnection<byte[], byte[]>> connectPubSub() {
        return openWithTimeout(
                () -> factory.getRequiredNativeClient() instanceof RedisClusterClient cluster
                        ? cluster.connectPubSub(ByteArrayCodec.INSTANCE)
                        : ((RedisClient) factory.getRequiredNativeClient()).connectPubSub(ByteArrayCodec.INSTANCE),
                StatefulConnection::close);
    }

    /** Refreshes the cluster topology at most once a second, because an unresponsive server may have been replaced. */
    void refreshTopology() {
        if (factory.isRunning()
                && factory.getNativeClient() instanceof RedisClusterClient cluster
                && isRefreshing.compareAndSet(false, true)) {
            Object unused = CompletableFuture.runAsync(cluster::refreshPartitions, delayedExecutor)
                    .whenComplete((done, failure) -> isRefreshing.set(false));
        }
    }

    private OpenConnection open() {
        followed.prepare();
        AbstractRedisClient client = factory.getRequiredNativeClient();
        if (client instanceof RedisClusterClient cluster) {
            StatefulRedisClusterConnection<byte[], byte[]> connection = cluster.connect(ByteArrayCodec.INSTANCE);
            return new OpenConnection(connection, connection.async(), () -> {});
        }
        try {
            StatefulRedisConnection<byte[], byte[]> connection =
                    ((RedisClient) client).connect(ByteArrayCodec.INSTANCE);
            return new OpenConnection(connection, connection.async(), () -> {});
        } catch (IllegalStateException noDefaultUri) {
            return openThroughFactory();
        }
    }

    /**
     * Opens a connection through the factory, because only the factory knows a static master/replica configuration. The
     * factory uses a dedicated connection for each pipeline.
     */
    @SuppressWarnings({"unchecked", "deprecation"})
    private OpenConnection openThroughFactory() {
        RedisConnection pipeline = factory.getConnection();
        pipeline.openPipeline();
        RedisAsyncCommands<byte[], byte[]> commands =
                (RedisAsyncCommands<byte[], byte[]>) pipeline.getNativeConnection();
        return new OpenConnection(
                commands.getStatefulConnection(), commands, () -> connectExecutor.execute(pipeline::close));
    }

    private <T> CompletableFuture<T> openWithTimeout(Supplier<T> open, Consumer<T> closeIfLate) {
        CompletableFuture<T> result = Delays.orTimeout(new CompletableFuture<T>(), RedisDriver.TIMEOUT);
        connectExecutor.execute(() -> {
            try {
                T opened = open.get();
                if (!result.complete(opened)) {
                    closeIfLate.accept(opened);
                }
            } catch (RuntimeException | Error failure) {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }
}
