package io.coordination.spring.job;

import io.coordination.Internal;
import io.coordination.jdbc.JdbcJobStore;
import io.coordination.jdbc.JdbcJobStore.UnusableTableException;
import io.coordination.job.JobStore;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Rows;
import io.coordination.job.LocalJobStore;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps jobs in this instance's memory while the database has no table for them, so that an application that has not
 * yet created the job table keeps working.
 *
 * @hidden
 */
@Internal
public final class FallbackJobStore implements JobStore {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.job");

    /** Checks are infrequent, because each failed statement logs an error in the database. */
    private static final long CHECK_INTERVAL = Duration.ofMinutes(1).toNanos();

    private final JdbcJobStore database;
    private final BooleanSupplier isTableBeingCreated;
    private final TimeSource time;
    private final JobStore memory;
    private final AtomicReference<@Nullable String> warning = new AtomicReference<>();
    private volatile long nextCheckAt;

    /**
     * Creates the store. While {@code isTableBeingCreated} returns true, a missing table is treated as an outage
     * instead of causing a fallback.
     */
    public FallbackJobStore(JdbcJobStore database, BooleanSupplier isTableBeingCreated, TimeSource time) {
        this.database = database;
        this.isTableBeingCreated = isTableBeingCreated;
        this.time = time;
        this.memory = new LocalJobStore(time);
    }

    @Override
    public Rows read(List<String> jobs) {
        if (warning.get() != null && time.nanos() < nextCheckAt) {
            return memory.read(jobs);
        }
        nextCheckAt = time.nanos() + CHECK_INTERVAL;
        try {
            Rows rows = database.read(jobs);
            if (warning.get() != null) {
                database.checkWritePrivileges();
                warning.set(null);
                log.info("The table for scheduled jobs is now available."
                        + " Each scheduled execution of a job now runs on only one instance.");
            }
            return rows;
        } catch (UnusableTableException missing) {
            fallBack(missing);
            return memory.read(jobs);
        }
    }

    private void fallBack(UnusableTableException missing) {
        if (isTableBeingCreated.getAsBoolean()) {
            throw missing;
        }
        nextCheckAt = time.nanos() + CHECK_INTERVAL;
        String message = LocalJobStore.NOT_SHARED_WARNING + " " + missing.getMessage();
        if (warning.getAndSet(message) == null) {
            log.warn(message);
        }
    }

    @Override
    public Set<String> replace(List<Change> changes) {
        try {
            return (warning.get() == null ? database : memory).replace(changes);
        } catch (UnusableTableException readOnly) {
            fallBack(readOnly);
            return Set.of();
        }
    }

    @Override
    public Map<String, String> histories(List<String> jobs) {
        try {
            return (warning.get() == null ? database : memory).histories(jobs);
        } catch (UnusableTableException missing) {
            fallBack(missing);
            return memory.histories(jobs);
        }
    }

    @Override
    public void deleteOlderThan(long version) {
        (warning.get() == null ? database : memory).deleteOlderThan(version);
    }

    @Override
    public @Nullable String warning() {
        return warning.get();
    }
}
