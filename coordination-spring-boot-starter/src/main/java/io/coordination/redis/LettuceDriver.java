package io.coordination.redis;

import io.coordination.redis.LettuceConnector.OpenConnection;
import io.coordination.redis.RedisDriver.Invocation;
import io.coordination.runtime.internal.Delays;
import io.coordination.runtime.internal.Futures;
import io.coordination.runtime.internal.Mutex;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisNoScriptException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.cluster.api.async.RedisAdvancedClusterAsyncCommands;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.RedisSystemException;
import org.springframework.data.redis.connection.convert.Converters;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * A driver that uses a single Lettuce connection. The connection is replaced when it stops responding, which Lettuce
 * does not detect.
 */
final class LettuceDriver implements RedisDriver {

    private static final Duration REPLICATION_TIMEOUT = Duration.ofSeconds(1);

    private final LettuceConnectionFactory factory;
    private final FollowedFactory followed;
    private final LettuceConnector connector;

    /** The current connection attempt, or null before the first call and after a failure. */
    private final AtomicReference<@Nullable CompletableFuture<OpenConnection>> currentAttempt = new AtomicReference<>();

    private final Mutex connectLock = new Mutex();

    /** The origin at the time of the current attempt. Guarded by the lock. */
    private FactoryOrigin origin;

    LettuceDriver(LettuceConnectionFactory factory, FollowedFactory followed) {
        this.factory = factory;
        this.followed = followed;
        this.origin = followed.origin();
        this.connector = new LettuceConnector(factory, followed);
    }

    @Override
    public boolean isCluster() {
        return factory.isClusterAware();
    }

    @Override
    public boolean isAsynchronous() {
        return true;
    }

    @Override
    public List<CompletableFuture<List<?>>> run(Script script, List<Invocation> invocations) {
        CompletableFuture<List<CompletableFuture<List<?>>>> sent = activeConnection()
                .handle((activeConnection, failure) -> {
                    if (failure != null) {
                        throw translate(Futures.unwrap(failure));
                    }
                    return run(activeConnection, script, invocations);
                });
        return IntStream.range(0, invocations.size())
                .mapToObj(i -> sent.thenCompose(replies -> replies.get(i)))
                .toList();
    }

    private List<CompletableFuture<List<?>>> run(
            OpenConnection activeConnection, Script script, List<Invocation> invocations) {
        List<CompletableFuture<List<Object>>> sent = invocations.stream()
                .map(invocation -> send(activeConnection, script, invocation))
                .toList();
        Object unused = withTimeout(CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new)))
                .whenComplete((ignored, failure) -> {
                    if (failure instanceof TimeoutException) {
                        sent.forEach(reply -> reply.completeExceptionally(failure));
                    }
                });
        return sent.stream()
                .map(reply -> handleFailure(activeConnection, reply).<List<?>>thenApply(LettuceDriver::decode))
                .toList();
    }

    private static CompletableFuture<List<Object>> send(
            OpenConnection activeConnection, Script script, Invocation invocation) {
        byte[][] keys = encode(invocation.keys());
        byte[][] arguments = encode(invocation.arguments());
        return activeConnection
                .commands()
                .<List<Object>>evalsha(script.redisScript().getSha1(), ScriptOutputType.MULTI, keys, arguments)
                .toCompletableFuture()
                .exceptionallyCompose(failure -> failure instanceof RedisNoScriptException
                        ? activeConnection
                                .commands()
                                .eval(script.redisScript().getScriptAsString(), ScriptOutputType.MULTI, keys, arguments)
                        : CompletableFuture.failedFuture(failure));
    }

    @Override
    public List<Properties> info(String section) {
        OpenConnection activeConnection = joinAndTranslate(activeConnection());
        Stream<? extends CompletionStage<String>> replies =
                activeConnection.commands() instanceof RedisAdvancedClusterAsyncCommands<byte[], byte[]> cluster
                        ? cluster.upstream().commands().info(section).stream()
                        : Stream.of(activeConnection.commands().info(section));
        return replies.map(reply -> Converters.toProperties(await(activeConnection, reply)))
                .toList();
    }

    @Override
    public ReplicatedReplies runAndAwaitReplicas(Script script, List<Invocation> invocations, int replicas) {
        if (isCluster()) {
            throw RedisDriver.replicaWaitUnsupportedException();
        }
        // WAIT counts the replicas that acknowledged the writes of the same connection
        OpenConnection activeConnection = joinAndTranslate(activeConnection());
        List<CompletableFuture<List<?>>> replies = run(activeConnection, script, invocations);
        // A script that Redis has not cached yet is resent, and would otherwise arrive after the WAIT
        replies.forEach(reply -> reply.handle((result, failure) -> true).join());
        return new ReplicatedReplies(
                replies,
                await(
                        activeConnection,
                        activeConnection.commands().waitForReplication(replicas, REPLICATION_TIMEOUT.toMillis())));
    }

    @Override
    public ChannelSubscription listen(String channel, Consumer<String> receiver) {
        StatefulRedisPubSubConnection<byte[], byte[]> connection = joinAndTranslate(connector.connectPubSub());
        ChannelSubscription subscription = new ChannelSubscription() {
            private final AtomicBoolean isClosing = new AtomicBoolean();
            private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

            @Override
            public void ping() {
                joinAndTranslate(withTimeout(connection.async().ping()));
            }

            @Override
            public void close() {
                // Two threads may close the subscription concurrently
                if (!isClosing.getAndSet(true)) {
                    Object unused = LettuceConnector.closeIfOpen(connection)
                            .whenComplete((done, failure) -> closed.complete(true));
                }
                // Wait for the close to complete, or a stopping client would close the connection again
                Delays.completeOnTimeout(closed, false, Duration.ofSeconds(1)).join();
            }
        };
        connection.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(byte[] sourceChannel, byte[] message) {
                receiver.accept(new String(message, StandardCharsets.UTF_8));
            }
        });
        try {
            Object unused = joinAndTranslate(withTimeout(connection.async().subscribe(encode(List.of(channel))))
                    .thenApply(done -> true));
            return subscription;
        } catch (RuntimeException subscribeFailure) {
            subscription.close();
            throw subscribeFailure;
        }
    }

    @Override
    public void close() {
        CompletableFuture<OpenConnection> lastAttempt = currentAttempt.getAndSet(null);
        if (lastAttempt != null) {
            Object unused = lastAttempt.thenAccept(OpenConnection::close);
        }
    }

    /** Returns the current connection, opening one if necessary. Concurrent callers share one connection attempt. */
    private CompletableFuture<OpenConnection> activeConnection() {
        return connectLock.call(() -> {
            CompletableFuture<OpenConnection> attempt = currentAttempt.get();
            if (attempt == null
                    || attempt.isCompletedExceptionally()
                    || (attempt.isDone() && (!attempt.join().connection().isOpen() || followed.isReplaced(origin)))) {
                close();
                origin = followed.origin();
                attempt = connector.connect();
                currentAttempt.set(attempt);
            }
            return attempt;
        });
    }

    private <T> T await(OpenConnection activeConnection, CompletionStage<T> reply) {
        return Futures.join(handleFailure(activeConnection, withTimeout(reply)));
    }

    /**
     * Discards the connection if it times out or points to a replica. In a cluster, one server that refuses connections
     * must not fail the calls to the other servers.
     */
    private <T> CompletableFuture<T> handleFailure(OpenConnection activeConnection, CompletableFuture<T> reply) {
        return reply.exceptionally(wrapped -> {
            Throwable failure = Futures.unwrap(wrapped);
            if (failure instanceof TimeoutException
                    || failure instanceof RedisCommandTimeoutException
                    || String.valueOf(failure.getMessage()).contains("READONLY")) {
                discard(activeConnection);
            }
            if (!(failure instanceof RedisCommandExecutionException)) {
                connector.refreshTopology();
            }
            throw translate(failure);
        });
    }

    private void discard(OpenConnection failedConnection) {
        CompletableFuture<OpenConnection> attempt = currentAttempt.get();
        if (attempt != null
                && !attempt.isCompletedExceptionally()
                && failedConnection.equals(attempt.getNow(null))
                && currentAttempt.compareAndSet(attempt, null)) {
            failedConnection.close();
        }
    }

    private <T> T joinAndTranslate(CompletableFuture<T> reply) {
        try {
            return reply.join();
        } catch (CompletionException | CancellationException failure) {
            throw translate(Futures.unwrap(failure));
        }
    }

    private RuntimeException translate(Throwable failure) {
        if (failure instanceof TimeoutException) {
            return new QueryTimeoutException("Redis did not respond within " + TIMEOUT.toSeconds() + " s.", failure);
        }
        RuntimeException translatedFailure =
                failure instanceof RuntimeException thrown ? factory.translateExceptionIfPossible(thrown) : null;
        return translatedFailure != null
                ? translatedFailure
                : new RedisSystemException("Redis call failed: " + failure, failure);
    }

    private static <T> CompletableFuture<T> withTimeout(CompletionStage<T> reply) {
        return Delays.orTimeout(reply.toCompletableFuture().thenApply(Function.identity()), TIMEOUT);
    }

    private static byte[][] encode(List<String> strings) {
        byte[][] bytes = new byte[strings.size()][];
        Arrays.setAll(bytes, i -> strings.get(i).getBytes(StandardCharsets.UTF_8));
        return bytes;
    }

    private static List<?> decode(List<?> reply) {
        return reply.stream()
                .map(element -> element instanceof byte[] text
                        ? new String(text, StandardCharsets.UTF_8)
                        : element instanceof List<?> list ? decode(list) : element)
                .toList();
    }
}
