package io.coordination.redis;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Runs the scripts and subscriptions of the stores on a Redis client. Safe for any thread. Failures are those of Spring Data Redis. */
interface RedisDriver extends AutoCloseable {

    /** How long Redis may take to answer. */
    Duration TIMEOUT = Duration.ofSeconds(5);

    /** In a cluster, all keys of one invocation must be in one slot. */
    record Invocation(List<String> keys, List<String> arguments) {}

    /** @param replicas how many have the writes */
    record Replicated(List<CompletableFuture<List<?>>> answers, long replicas) {}

    /** A subscription on a connection of its own. */
    interface Listening extends AutoCloseable {

        /** Throws if Redis does not answer on this connection. */
        void ping();

        @Override
        void close();
    }

    /** Returns the answer, or throws the failure of a call. */
    static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    static IllegalStateException withoutReplicas() {
        return new IllegalStateException(
                "coordination.redis.wait-replicas needs Lettuce, which Spring Boot uses by default, and no Redis Cluster.");
    }

    boolean isCluster();

    /** Whether {@link #run} returns at once. Its futures then complete on a thread of the client, which must not be blocked. */
    boolean isAsynchronous();

    /** Sends all invocations without waiting in between. Texts in answers are strings, and numbers are longs. */
    List<CompletableFuture<List<?>>> run(Script script, List<Invocation> invocations);

    /** Runs one invocation, and blocks until Redis has answered. */
    default List<?> call(Script script, List<String> keys, String... arguments) {
        return await(
                run(script, List.of(new Invocation(keys, List.of(arguments)))).get(0));
    }

    /** Returns a section of INFO for each server. */
    List<Properties> info(String section);

    /** As {@link #run}, and waits up to a second for so many replicas to have the writes. The driver answers nothing else meanwhile. */
    default Replicated runAndAwaitReplicas(Script script, List<Invocation> invocations, int replicas) {
        throw withoutReplicas();
    }

    /** Returns when Redis has confirmed the subscription. The receiver must not block. */
    Listening listen(String channel, Consumer<String> receiver);

    @Override
    void close();
}
