package io.coordination.spring.autoconfigure.internal.store;

import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.runtime.Workers;
import io.coordination.spring.autoconfigure.internal.instance.LocalInstance;
import io.coordination.time.Alarm;
import io.coordination.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the rows of locks that have not been held for a day. Runs about once an hour on every instance. */
public final class LockTableSweeper implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private static final Duration RETENTION = Duration.ofDays(1);
    private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

    private final JdbcLeaseStore store;
    private final TimeSource time;
    private final Executor worker = Workers.onDemand("coordination-sweeper");
    private final Alarm alarm;

    public LockTableSweeper(JdbcLeaseStore store, LocalInstance instance) {
        this.store = store;
        this.time = instance.time();
        this.alarm = new Alarm(instance.scheduler(), () -> {
            worker.execute(this::sweep);
            return Alarm.NEVER;
        });
        scheduleNext();
    }

    @Override
    public void close() {
        alarm.close();
    }

    private void scheduleNext() {
        long delay = HOUR_NANOS / 2 + ThreadLocalRandom.current().nextLong(HOUR_NANOS);
        alarm.ringNoLaterThan(time.nanos() + delay);
    }

    private void sweep() {
        try {
            log.debug("Deleted {} lock rows that had been unused for a day", store.sweep(RETENTION));
        } catch (SQLException e) {
            log.warn("Old lock rows could not be deleted; retrying in about an hour: {}", e.toString());
        }
        scheduleNext();
    }
}
