package io.coordination.job;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a job, as last read from the store by this instance. All times refer to the store's clock.
 *
 * @param name the name of the job's lock, followed by the key in brackets if it has one
 * @param schedules human-readable descriptions of the schedules
 * @param running the current run on any instance, or null if there is none
 * @param nextRun the time of the next run, or null if there are no further ticks. For a running job with a fixed delay,
 *     this is the earliest possible time
 * @param lastSuccess the end of the last successful run on any instance, or null if there was none
 * @param failures the number of runs that have failed or crashed since then
 * @param overdue whether a tick has been due for more than a minute without a run. While the job is running, this
 *     applies only after its maximum hold time
 */
public record JobStatus(
        String name,
        List<String> schedules,
        @Nullable JobRun running,
        @Nullable Instant nextRun,
        @Nullable Instant lastSuccess,
        int failures,
        boolean overdue) {

    /** {@return whether at least the last three runs have failed or crashed} */
    public boolean isFailingRepeatedly() {
        return failures >= 3;
    }
}
