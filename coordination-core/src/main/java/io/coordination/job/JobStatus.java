package io.coordination.job;

import io.coordination.Pause;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a job, as last read from the store by this instance. All times refer to the store's clock.
 *
 * @param name the name of the job's lock, followed by the key in brackets if it has one
 * @param schedules human-readable descriptions of the schedules
 * @param running the current run on any instance, or null if there is none
 * @param nextRun the time of the next run, or null if the job is paused or has no further ticks. For a running job with
 *     a fixed delay, this is the earliest possible time
 * @param lastSuccess the end of the last successful run on any instance, or null if there was none
 * @param failures the number of runs that have failed or crashed since then
 * @param overdue whether a tick has been due for more than a minute without a run. While the job is running, this
 *     applies only after its maximum hold time
 * @param runsLong whether the current run has taken more than ten minutes, and twice as long as the last successful one
 * @param recentSkip the latest ticks that were skipped unintentionally in the last 15 minutes, or null if there are
 *     none
 * @param pause null unless the job is paused
 */
public record JobStatus(
        String name,
        List<String> schedules,
        @Nullable JobRun running,
        @Nullable Instant nextRun,
        @Nullable Instant lastSuccess,
        int failures,
        boolean overdue,
        boolean runsLong,
        @Nullable JobRun recentSkip,
        @Nullable Pause pause) {

    /** Creates the status of a job that is not paused, has skipped no tick, and does not run unusually long. */
    public JobStatus(
            String name,
            List<String> schedules,
            @Nullable JobRun running,
            @Nullable Instant nextRun,
            @Nullable Instant lastSuccess,
            int failures,
            boolean overdue) {
        this(name, schedules, running, nextRun, lastSuccess, failures, overdue, false, null, null);
    }

    static JobStatus of(
            String name, Timetable timetable, JobState state, Timetable.@Nullable DueTick dueTick, ClockReading now) {
        Instant next =
                dueTick == null ? timetable.next(state, now) : dueTick.tick().time();
        Claim running = state.running();
        Pause pause = state.notes().pause();
        return new JobStatus(
                name,
                timetable.descriptions(),
                running == null ? null : running.toJobRun(now.time(), JobRun.Outcome.RUNNING, null),
                next.equals(Instant.MAX) || pause != null ? null : next,
                state.lastSuccess().equals(Instant.EPOCH) ? null : state.lastSuccess(),
                state.failures(),
                timetable.isOverdue(state, now),
                state.runsLong(now),
                state.notes().recentSkip(now),
                pause);
    }

    /** {@return whether at least the last three runs have failed or crashed} */
    public boolean isFailingRepeatedly() {
        return failures >= 3;
    }
}
