package io.coordination.job;

import io.coordination.Pause;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import io.coordination.runtime.SanitizingLogger;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * One instance's view of a job's row, including how long the row has remained unchanged. Performs no I/O and is not
 * thread-safe.
 */
final class JobView {

    /** After an outage that this instance has not seen, the owner of a run needs about a second to report again. */
    private static final long MIN_OBSERVATION_NANOS = Duration.ofMillis(1_500).toNanos();

    private static final Duration REWRITE_INTERVAL = Duration.ofDays(7);
    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    final String job;
    private final long leaseNanos;

    private long version;
    private JobState state = JobState.EMPTY;
    private @Nullable Row parsedRow;
    private @Nullable Long readAt;
    private boolean isReachable = true;
    private long unchangedNanos;

    /** The pause that the store has lost, until the row is written again. */
    private @Nullable Pause lostPause;

    JobView(String job, Duration lease) {
        this.job = job;
        this.leaseNanos = lease.toNanos();
    }

    JobState state() {
        return state;
    }

    void onRead(@Nullable Row row, ClockReading now) {
        long storedVersion = row == null ? 0 : row.version();
        unchangedNanos = isReachable ? measureUnchanged(storedVersion, now) : 0;
        if (storedVersion < version) {
            log.warn(
                    "The store has lost the latest state of the job {}, as after a failover or a restore. Its latest"
                            + " ticks may run again.",
                    job);
            lostPause = state.notes().pause();
        } else if (storedVersion > version) {
            lostPause = null;
        }
        readAt = now.nanos();
        isReachable = true;
        // Most reads of many instances find the row unchanged
        state = Objects.equals(row, parsedRow) && storedVersion == version ? state : JobFormat.parseState(job, row);
        parsedRow = row;
        version = storedVersion;
    }

    /**
     * A version is the store's time of its write, which gives the age of a row that this instance sees for the first
     * time. From then on, time counts only while this instance reads the row regularly, because the owner of a run
     * cannot write during an outage or while all processes are paused.
     */
    private long measureUnchanged(long storedVersion, ClockReading now) {
        long sinceLastRead = readAt == null ? Long.MAX_VALUE : now.nanos() - readAt;
        if (storedVersion == version) {
            return unchangedNanos + Math.min(sinceLastRead, leaseNanos / 2);
        }
        long age = TimeUnit.MILLISECONDS.toNanos(Math.max(0, now.time().toEpochMilli() - storedVersion));
        return Math.min(Math.min(age, sinceLastRead), leaseNanos - Math.min(MIN_OBSERVATION_NANOS, leaseNanos / 2));
    }

    void onStoreUnreachable() {
        isReachable = false;
    }

    /** Whether the row must be written so that it does not look like that of a removed job. */
    boolean needsRewrite(ClockReading now) {
        return version > 0 && version < now.time().minus(REWRITE_INTERVAL).toEpochMilli();
    }

    /** Returns the time until the row has been unchanged for a full lease. */
    long nanosUntilStale() {
        return leaseNanos - unchangedNanos;
    }

    JobState withLostPause(JobState next) {
        return lostPause == null || next.isPaused() ? next : next.withPause(lostPause);
    }

    /**
     * Creates a change that replaces the row. Versions are derived from the clock, so that they keep increasing even if
     * the store loses the row.
     */
    Change createChange(JobState next, String history, ClockReading now) {
        return createChange(job, version, next, history, now);
    }

    static Change createChange(String job, long version, JobState next, String history, ClockReading now) {
        long nextVersion = Math.max(version + 1, now.time().toEpochMilli());
        return new Change(job, version, new Row(nextVersion, JobFormat.format(next)), history);
    }

    /** Continues with a state that is not in the store. No change can be written on top of it. */
    void assumeState(JobState assumed) {
        state = assumed;
        version = -1;
    }
}
