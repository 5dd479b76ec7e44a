package io.coordination.redis;

import io.coordination.runtime.Workers;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Opens connections with the application's Lettuce client, beside the one that it shares and its pool. Each new one asks Sentinel or DNS for the master again. */
final class LettuceConnector {

    /** @param onClose gives back what else belongs to the connection */
    record Open(
            StatefulConnection<byte[], byte[]> connection,
            RedisClusterAsyncCommands<byte[], byte[]> commands,
            Runnable onClose) {

        /** Fails the commands that wait, which Lettuce would otherwise send after a reconnect. */
        void close() {
            Object unused = closeIfOpen(connection);
            onClose.run();
        }
    }

    private final LettuceConnectionFactory factory;
    private final FactoryRestart restart;

    /** Lettuce waits for a server that stands still as long as for a command, a minute by default. */
    private final Executor connecting = Workers.onDemand("coordination-redis-connect");

    private final Executor afterASecond = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, connecting);
    private final AtomicBoolean isRefreshing = new AtomicBoolean();

    LettuceConnector(LettuceConnectionFactory factory, FactoryRestart restart) {
        this.restart = restart;
        this.factory = factory;
    }

    /** Lettuce warns of a second close. The application's client closes all connections when it stops. */
    static CompletableFuture<?> closeIfOpen(StatefulConnection<?, ?> connection) {
        boolean isClosed = connection instanceof RedisChannelHandler<?, ?> handler && handler.isClosed();
        return isClosed ? CompletableFuture.completedFuture(true) : connection.closeAsync();
    }

    boolean isCluster() {
        return factory.isClusterAware();
    }

    /** Completes within the timeout. */
    CompletableFuture<Open> connect() {
        return inTime(this::open, Open::close);
    }

    /** Completes within the timeout. */
    CompletableFuture<StatefulRedisPubSubConnection<byte[], byte[]>> connectToSubscribe() {
        return inTime(
                () -> factory.getRequiredNativeClient() instanceof RedisClusterClient cluster
                        ? cluster.connectPubSub(ByteArrayCodec.INSTANCE)
                        : ((RedisClient) factory.getRequiredNativeClient()).connectPubSub(ByteArrayCodec.INSTANCE),
                StatefulConnection::close);
    }

    /** A server of a cluster that does not answer may have been replaced. Asks at most once a second. */
    void refreshTopology() {
        if (factory.isRunning()
                && factory.getNativeClient() instanceof RedisClusterClient cluster
                && isRefreshing.compareAndSet(false, true)) {
            Object unused = CompletableFuture.runAsync(cluster::refreshPartitions, afterASecond)
                    .whenComplete((done, failure) -> isRefreshing.set(false));
        }
    }

    private Open open() {
        restart.startIfStopped();
        AbstractRedisClient client = factory.getRequiredNativeClient();
        if (client instanceof RedisClusterClient cluster) {
            StatefulRedisClusterConnection<byte[], byte[]> connection = cluster.connect(ByteArrayCodec.INSTANCE);
            return new Open(connection, connection.async(), () -> {});
        }
        try {
            StatefulRedisConnection<byte[], byte[]> connection =
                    ((RedisClient) client).connect(ByteArrayCodec.INSTANCE);
            return new Open(connection, connection.async(), () -> {});
        } catch (IllegalStateException withoutAddress) {
            return openThroughFactory();
        }
    }

    /** Only the factory knows a fixed list of master and replicas. It gives a pipeline a connection of its own. */
    @SuppressWarnings({"unchecked", "deprecation"})
    private Open openThroughFactory() {
        RedisConnection pipeline = factory.getConnection();
        pipeline.openPipeline();
        RedisAsyncCommands<byte[], byte[]> commands =
                (RedisAsyncCommands<byte[], byte[]>) pipeline.getNativeConnection();
        return new Open(commands.getStatefulConnection(), commands, () -> connecting.execute(pipeline::close));
    }

    private <T> CompletableFuture<T> inTime(Supplier<T> open, Consumer<T> closeIfLate) {
        CompletableFuture<T> result =
                new CompletableFuture<T>().orTimeout(RedisDriver.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        connecting.execute(() -> {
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
