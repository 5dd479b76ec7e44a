package io.coordination.job;

import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One instance's view of a job's row, including how long the row has remained unchanged. Performs no I/O and is not
 * thread-safe.
 */
final class JobView {

    private final String job;
    private final long leaseNanos;

    private long version;
    private JobState state = JobState.EMPTY;
    private long readAt;
    private boolean isReachable;
    private long unchangedNanos;

    JobView(String job, Duration lease) {
        this.job = job;
        this.leaseNanos = lease.toNanos();
    }

    JobState state() {
        return state;
    }

    /**
     * Records the row as read from the store. The time without a change counts only while this instance reads the row
     * regularly, because the owner of a run cannot write during an outage or while all processes are paused.
     */
    void onRead(@Nullable Row row, ClockReading now) {
        long storedVersion = row == null ? 0 : row.version();
        unchangedNanos = isReachable && storedVersion == version
                ? unchangedNanos + Math.min(now.nanos() - readAt, leaseNanos / 2)
                : 0;
        readAt = now.nanos();
        isReachable = true;
        version = storedVersion;
        state = JobFormat.parseState(job, row);
    }

    void onStoreUnreachable() {
        isReachable = false;
    }

    boolean isUnchangedForFullLease() {
        return unchangedNanos >= leaseNanos;
    }

    /**
     * Creates a change that replaces the row. Versions are derived from the clock, so that they keep increasing even if
     * the store loses the row.
     */
    Change createChange(JobState next, String history, ClockReading now) {
        long nextVersion = Math.max(version + 1, now.time().toEpochMilli());
        return new Change(job, version, new Row(nextVersion, JobFormat.format(next)), history);
    }

    /** Continues with a state that is not in the store. No change can be written on top of it. */
    void assumeState(JobState assumed) {
        state = assumed;
        version = -1;
    }
}
