package io.coordination.job;

import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Row;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The row of a job as one instance knows it, and for how long it has not changed. Pure, and not safe for threads. */
final class JobView {

    private final String job;
    private final long lease;

    private long version;
    private JobState state = JobState.EMPTY;
    private long readAt;
    private boolean isReachable;
    private long silence;

    JobView(String job, Duration lease) {
        this.job = job;
        this.lease = lease.toNanos();
    }

    JobState state() {
        return state;
    }

    /**
     * Silence counts only while this instance reads the row regularly. During an outage or a pause of all processes, the owner of a run could not write
     * either.
     */
    void read(@Nullable Row row, Now now) {
        long stored = row == null ? 0 : row.version();
        silence = isReachable && stored == version ? silence + Math.min(now.nanos() - readAt, lease / 2) : 0;
        readAt = now.nanos();
        isReachable = true;
        version = stored;
        state = JobText.state(job, row);
    }

    void unreachable() {
        isReachable = false;
    }

    boolean isSilentForALease() {
        return silence >= lease;
    }

    /** Versions follow the clock, so that they rise also after the store has lost the row. */
    Change change(JobState next, String history, Now now) {
        long nextVersion = Math.max(version + 1, now.time().toEpochMilli());
        return new Change(job, version, new Row(nextVersion, JobText.of(next)), history);
    }

    /** Goes on with a state that the store does not have. No change can be written on top of it. */
    void assume(JobState assumed) {
        state = assumed;
        version = -1;
    }
}
