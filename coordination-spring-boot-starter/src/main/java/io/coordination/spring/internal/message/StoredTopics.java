package io.coordination.spring.internal.message;

import io.coordination.jdbc.internal.dialect.SetupException;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.Workers;
import io.coordination.runtime.internal.Futures;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The topics that have registered listeners in the database, and are therefore durable on other instances. The list is
 * read in the background, and only while this instance publishes. Thread-safe.
 */
public final class StoredTopics {

    private static final Logger log = SanitizingLogger.named("io.coordination.durable");

    private static final long REFRESH_AFTER_NANOS = Duration.ofSeconds(2).toNanos();

    /** A publisher waits for a new list if the present one is older than this. */
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(10).toNanos();

    private static final Duration MAX_WAIT_OF_PUBLISHER = Duration.ofSeconds(1);
    private static final Duration MAX_WAIT_AT_STARTUP = Duration.ofSeconds(5);

    private final Supplier<Set<String>> query;
    private final TimeSource time;
    private final Executor workers = Workers.onDemand("coordination-topics");
    private final AtomicReference<@Nullable Read> lastRead = new AtomicReference<>();
    private final Set<String> followedTopics = ConcurrentHashMap.newKeySet();
    private volatile Set<String> topics = Set.of();
    private volatile @Nullable Consumer<String> follower;

    /** @param isAwaited whether publishers wait for it, because the list before it was missing or too old */
    private record Read(long startedAt, boolean isAwaited, CompletableFuture<@Nullable Void> done) {}

    /** @param query reads the topics; may block and throw */
    public StoredTopics(Supplier<Set<String>> query, TimeSource time) {
        this.query = query;
        this.time = time;
    }

    /**
     * Returns the topics of a cluster. Fails if it has none although its former name has some, whose messages would be
     * left behind.
     *
     * @param query reads the topics of a cluster; may block and throw
     */
    public static StoredTopics of(
            Function<String, Set<String>> query, String cluster, @Nullable String formerCluster, TimeSource time) {
        StoredTopics current = new StoredTopics(() -> query.apply(cluster), time);
        if (formerCluster != null
                && current.readAtStartup().isEmpty()
                && !new StoredTopics(() -> query.apply(formerCluster), time)
                        .readAtStartup()
                        .isEmpty()) {
            throw new SetupException(
                    "coordination.peers.cluster",
                    null,
                    "The durable topics of this application are stored under the cluster \"" + formerCluster
                            + "\", but its store now selects the cluster \"" + cluster
                            + "\". Set coordination.peers.cluster=" + formerCluster + " to keep their messages.");
        }
        return current;
    }

    /** Returns the topics at startup. They are empty if the database does not respond in time. */
    public Set<String> readAtStartup() {
        Futures.await(refresh().done(), MAX_WAIT_AT_STARTUP);
        return topics;
    }

    /** Passes each topic to an action, which may block, before that topic counts as followed. */
    public void follow(Consumer<String> action) {
        follower = action;
        followNewTopics();
    }

    private void followNewTopics() {
        Consumer<String> action = follower;
        for (String topic : topics) {
            if (action != null && !followedTopics.contains(topic)) {
                action.accept(topic);
                followedTopics.add(topic);
            }
        }
    }

    /** Whether the topic is followed. After a long time without messages, this waits briefly for a new list. */
    public boolean isFollowed(String topic, Duration waitAtMost) {
        if (followedTopics.contains(topic)) {
            return true;
        }
        Read read = refresh();
        if (read.isAwaited() && !read.done().isDone()) {
            Futures.await(
                    read.done(),
                    Collections.min(
                            List.of(waitAtMost, MAX_WAIT_OF_PUBLISHER.minusNanos(time.nanos() - read.startedAt()))));
        }
        return followedTopics.contains(topic);
    }

    /** Begins to read the list, unless that is in progress or has just happened. */
    private Read refresh() {
        long now = time.nanos();
        Read last = lastRead.get();
        if (last != null && (!last.done().isDone() || now - last.startedAt() < REFRESH_AFTER_NANOS)) {
            return last;
        }
        Read next = new Read(now, last == null || now - last.startedAt() > MAX_AGE_NANOS, new CompletableFuture<>());
        if (!lastRead.compareAndSet(last, next)) {
            return Objects.requireNonNull(lastRead.get());
        }
        workers.execute(() -> {
            try {
                topics = query.get();
                followNewTopics();
            } catch (RuntimeException failure) {
                log.debug("Could not read which topics are durable on other instances", failure);
            } finally {
                next.done().complete(null);
            }
        });
        return next;
    }
}
