package io.coordination.spring.internal.lock;

import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Deletes the rows of locks that are no longer used. A row lets the next token rise even if the database's clock was set back, so it is kept for a day while that keeps the table small.
 */
final class LockTableSweeper implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private record Policy(Duration retention, Duration interval) {}

    private static final Policy SMALL_TABLE = new Policy(Duration.ofDays(1), Duration.ofHours(1));
    private static final Policy LARGE_TABLE = new Policy(Duration.ofHours(1), Duration.ofMinutes(10));
    private static final int LARGE_TABLE_ROWS = 100_000;

    private final JdbcLeaseStore store;
    private final SerialTask task;

    public LockTableSweeper(JdbcLeaseStore store, TimeSource time, Scheduler scheduler) {
        this.store = store;
        this.task = new SerialTask(
                "Deleting the rows of old locks",
                this::sweep,
                Workers.onDemand("coordination-sweeper"),
                time,
                scheduler);
        // Sweep soon, because an instance may not live for an hour
        schedule(LARGE_TABLE);
    }

    private void sweep() {
        Policy policy = LARGE_TABLE;
        try {
            policy = store.hasRows(LARGE_TABLE_ROWS) ? LARGE_TABLE : SMALL_TABLE;
            log.debug(
                    "Deleted {} lock rows that had been unused for {}",
                    store.sweep(policy.retention()),
                    policy.retention());
        } catch (SQLException | RuntimeException failure) {
            log.atLevel(task.isStopped() ? Level.DEBUG : Level.WARN)
                    .log("Old lock rows could not be deleted; the cleanup will be repeated: {}", failure.toString());
        }
        schedule(policy);
    }

    private void schedule(Policy policy) {
        Duration mean = policy.interval();
        task.requestAfter(
                mean.dividedBy(2).plusMillis(ThreadLocalRandom.current().nextLong(mean.toMillis())));
    }

    @Override
    public void close() {
        task.cancel();
    }
}
