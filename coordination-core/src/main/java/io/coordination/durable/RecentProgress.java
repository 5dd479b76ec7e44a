package io.coordination.durable;

import io.coordination.runtime.internal.Mutex;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * This instance's latest snapshot of one topic. A call of a listener begins only on a snapshot that is recent and has
 * no pause, so a pause is in force on all instances once {@link #MAX_AGE} has passed. The heartbeat normally keeps the
 * snapshot recent. Thread-safe.
 */
final class RecentProgress {

    static final Duration MAX_AGE = Duration.ofSeconds(2);

    /** @param requestedAt the time before the query was sent */
    private record Snapshot(TopicProgress progress, Set<String> paused, long requestedAt) {}

    /** A call does not begin. That does not count as an attempt. */
    static final class NotBegunException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        NotBegunException(String reason, @Nullable Throwable cause) {
            super(reason, cause, false, false);
        }
    }

    private final String topic;
    private final DurableContext context;
    private final AtomicReference<@Nullable Snapshot> latest = new AtomicReference<>();
    private final Mutex queries = new Mutex();

    RecentProgress(String topic, DurableContext context) {
        this.topic = topic;
        this.context = context;
    }

    void update(TopicProgress progress, long requestedAt) {
        Set<String> paused = progress.cursors().stream()
                .filter(cursor -> cursor.kind() == Cursor.Kind.PAUSE)
                .map(Cursor::listener)
                .collect(Collectors.toSet());
        latest.updateAndGet(known -> known != null && known.requestedAt() > requestedAt
                ? known
                : new Snapshot(progress, paused, requestedAt));
    }

    TopicProgress get() {
        return refresh().progress();
    }

    /** Queries the database if the snapshot is too old. Concurrent callers share that query. */
    private Snapshot refresh() {
        return findRecent().orElseGet(() -> queries.call(this::query));
    }

    private Snapshot query() {
        if (findRecent().isEmpty()) {
            long requestedAt = context.time().nanos();
            context.store().cursors().queryProgress(List.of(topic)).forEach(progress -> update(progress, requestedAt));
        }
        return findRecent()
                .orElseThrow(() -> new IllegalStateException("The database has not reported within "
                        + MAX_AGE.toSeconds() + " s whether the listener is paused."));
    }

    private Optional<Snapshot> findRecent() {
        return Optional.ofNullable(latest.get())
                .filter(snapshot -> context.time().nanos() - snapshot.requestedAt() < MAX_AGE.toNanos());
    }

    boolean isPaused(String listener) {
        return refresh().paused().contains(listener);
    }

    void requireNotPaused(String listener) {
        boolean isPaused;
        try {
            isPaused = isPaused(listener);
        } catch (RuntimeException failure) {
            throw new NotBegunException("It is unknown whether the listener is paused: " + failure, failure);
        }
        if (isPaused) {
            throw new NotBegunException("The listener is paused.", null);
        }
    }

    /** Sends no query, because the caller's transaction may hold the last connection of the pool. */
    void requireStillNotPaused(String listener) {
        if (findRecent().filter(recent -> !recent.paused().contains(listener)).isEmpty()) {
            throw new NotBegunException("The listener may have been paused while its transaction began.", null);
        }
    }
}
