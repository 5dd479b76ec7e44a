package io.coordination.redis;

import io.coordination.runtime.internal.Futures;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs the scripts and subscriptions of the Redis stores through a Redis client library. Thread-safe. Failures are
 * reported as Spring Data Redis exceptions.
 */
interface RedisDriver extends AutoCloseable {

    /** The maximum time to wait for a reply from Redis. */
    Duration TIMEOUT = Duration.ofSeconds(5);

    /** The keys and arguments of one script call. In a cluster, all keys must be in the same hash slot. */
    record Invocation(List<String> keys, List<String> arguments) {}

    /**
     * The replies to script calls that waited for replication.
     *
     * @param replicas the number of replicas that acknowledged the writes
     */
    record ReplicatedReplies(List<CompletableFuture<List<?>>> replies, long replicas) {}

    /** A subscription on a dedicated connection. */
    interface ChannelSubscription extends AutoCloseable {

        /** Throws an exception if Redis does not respond on this connection. */
        void ping();

        @Override
        void close();
    }

    static IllegalStateException replicaWaitUnsupportedException() {
        return new IllegalStateException(
                "coordination.redis.wait-replicas requires Lettuce, which Spring Boot uses by default,"
                        + " and is not supported with Redis Cluster.");
    }

    boolean isCluster();

    /**
     * Whether {@link #run} returns immediately. If so, its futures complete on a client thread, which must not be
     * blocked.
     */
    boolean isAsynchronous();

    /**
     * Sends all invocations without waiting for replies in between. Replies contain text as strings and numbers as
     * longs.
     */
    List<CompletableFuture<List<?>>> run(Script script, List<Invocation> invocations);

    /** Runs one invocation and blocks until Redis has replied. */
    default List<?> call(Script script, List<String> keys, String... arguments) {
        return Futures.join(
                run(script, List.of(new Invocation(keys, List.of(arguments)))).get(0));
    }

    /** Returns a section of INFO for each server. */
    List<Properties> info(String section);

    /**
     * Like {@link #run}, but also waits up to a second for the given number of replicas to acknowledge the writes. The
     * driver serves no other calls in the meantime.
     */
    default ReplicatedReplies runAndAwaitReplicas(Script script, List<Invocation> invocations, int replicas) {
        throw replicaWaitUnsupportedException();
    }

    /** Subscribes to the channel and blocks until Redis has confirmed the subscription. The receiver must not block. */
    ChannelSubscription listen(String channel, Consumer<String> receiver);

    @Override
    void close();
}
