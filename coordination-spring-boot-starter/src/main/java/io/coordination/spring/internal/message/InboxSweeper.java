package io.coordination.spring.internal.message;

import io.coordination.causal.Outbox;
import io.coordination.jdbc.InboxCleanup;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.springframework.util.function.SingletonSupplier;

/**
 * Runs each {@link InboxCleanup} when it is due. Every instance runs a sweeper, even if it has no listeners.
 *
 * <p>The cleanup misses the rows of an instance that was killed within 5 s after it first used them, those of durable
 * messages when no instance has a durable topic any more, and all rows on other databases than PostgreSQL, MariaDB,
 * MySQL and H2. An operator may delete them by their {@code receiver}.
 */
public final class InboxSweeper {

    private static final Logger log = SanitizingLogger.named("io.coordination.causal");

    /**
     * The interval at which newly used inbox rows are recorded for later cleanup. If a process is killed before it has
     * recorded a row, that row is never deleted.
     */
    private static final long RECORD_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

    /** After an outage of all instances, this delay gives the other instances time to restart and renew their rows. */
    private static final long FIRST_SWEEP_DELAY_NANOS = Duration.ofMinutes(5).toNanos();

    private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final SingletonSupplier<List<InboxCleanup>> cleanups;
    private final Supplier<@Nullable Outbox> outbox;
    private final TimeSource time;
    private final Executor worker = Workers.onDemand("coordination-sweeper");
    private final SerialTask task;

    private volatile boolean hasListeners;
    private volatile boolean hasRenewedOwnRows;
    private volatile long nextSweepAt;

    /**
     * Creates a sweeper.
     *
     * @param cleanups called once, on first use, because an application without listeners may create its inbox lazily
     */
    public InboxSweeper(
            Supplier<List<InboxCleanup>> cleanups,
            Supplier<@Nullable Outbox> outbox,
            TimeSource time,
            Scheduler scheduler) {
        this.cleanups = SingletonSupplier.of(cleanups);
        this.outbox = outbox;
        this.time = time;
        this.task = new SerialTask("The inbox cleanup", this::run, worker, time, scheduler);
    }

    /**
     * Starts the sweeper.
     *
     * @param listenerCount the number of listeners on this instance that use an inbox
     */
    public void start(int listenerCount) {
        hasListeners = listenerCount > 0;
        nextSweepAt = time.nanos() + FIRST_SWEEP_DELAY_NANOS;
        task.requestAfter(Duration.ofNanos(hasListeners ? 0 : FIRST_SWEEP_DELAY_NANOS));
    }

    /** Records any newly used rows. Waits only briefly if the database is unavailable. */
    public CompletionStage<?> close() {
        task.cancel();
        return hasListeners
                ? Lifecycles.atMost(
                        CLOSE_TIMEOUT,
                        CompletableFuture.runAsync(
                                () -> tryForEachCleanup(InboxCleanup::recordNewRows, Level.DEBUG), worker))
                : CompletableFuture.completedFuture(null);
    }

    private void run() {
        if (!hasRenewedOwnRows) {
            hasRenewedOwnRows = tryForEachCleanup(InboxCleanup::renewOwnRows, Level.DEBUG);
        }
        tryForEachCleanup(InboxCleanup::recordNewRows, Level.DEBUG);
        if (time.nanos() - nextSweepAt >= 0) {
            tryForEachCleanup(cleanup -> cleanup.sweep(outbox.get()), hasListeners ? Level.WARN : Level.DEBUG);
            nextSweepAt =
                    time.nanos() + HOUR_NANOS / 2 + ThreadLocalRandom.current().nextLong(HOUR_NANOS);
        }
        task.requestAfter(Duration.ofNanos(hasListeners ? RECORD_INTERVAL_NANOS : nextSweepAt - time.nanos()));
    }

    private boolean tryForEachCleanup(Consumer<InboxCleanup> step, Level failureLevel) {
        try {
            cleanups.obtain().forEach(step);
            return true;
        } catch (RuntimeException failure) {
            log.atLevel(failureLevel)
                    .log("The inbox cleanup failed and will be retried: {}", LogText.describe(failure));
            return false;
        }
    }
}
