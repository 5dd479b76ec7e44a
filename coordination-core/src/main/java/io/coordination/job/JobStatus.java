package io.coordination.job;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A job, as this instance has last read it from the store. All times are by the clock of the store.
 *
 * @param name the name of its lock, and the key in brackets if it has one
 * @param schedules for people
 * @param running the present run on any instance; null if there is none
 * @param nextRun null if no further tick follows. With a fixed delay it is the earliest possible time while the job is running.
 * @param lastSuccess the end of the last successful run on any instance; null if there was none
 * @param failures the number of runs that have failed or crashed since then
 * @param overdue whether a tick has had no run for more than a minute. While the job is running, that counts only after its maximum hold.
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
    public boolean keepsFailing() {
        return failures >= 3;
    }
}
