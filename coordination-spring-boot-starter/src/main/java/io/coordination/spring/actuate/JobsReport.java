package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.job.JobRun;
import io.coordination.job.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The section of {@link CoordinationReport} on the scheduled jobs of one instance, with their runs on all instances.
 * Times are based on the store's clock.
 *
 * @param total the number of jobs of this instance, including rows that the limit omits
 * @param jobs the jobs that are overdue or keep failing, followed by the others, each sorted by name
 * @param warning the reason why the instances do not share ticks and histories; absent if they do
 * @param readAt when the jobs were last read from the store for a report; absent if no read has succeeded yet
 * @param problem the reason why the rows are stale; absent if they are current
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record JobsReport(
        int total,
        List<JobRow> jobs,
        @Nullable String warning,
        @IsoText @Nullable Instant readAt,
        @Nullable String problem) {

    /**
     * A scheduled job.
     *
     * @param running the current run; absent if there is none
     * @param lastRun the first entry of the history; absent if there is none
     * @param nextRun absent if there are no further ticks
     * @param lastSuccess the end of the last successful run; absent if there was none
     * @param failures the number of runs that have failed or crashed since the last success
     * @param history the most recent finished runs, newest first; absent if the history was not requested
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record JobRow(
            String name,
            List<String> schedules,
            @Nullable RunRow running,
            @Nullable RunRow lastRun,
            @IsoText @Nullable Instant nextRun,
            @IsoText @Nullable Instant lastSuccess,
            int failures,
            boolean overdue,
            boolean keepsFailing,
            @Nullable List<RunRow> history) {

        /**
         * Sorts jobs that are overdue or keep failing first, so that a limit does not hide them, and then sorts by
         * name.
         */
        public static final Comparator<JobRow> PROBLEMS_FIRST = Comparator.comparing(
                        (JobRow row) -> !row.overdue && !row.keepsFailing)
                .thenComparing(JobRow::name);

        static JobRow of(JobStatus status, List<RunRow> history) {
            JobRun running = status.running();
            return new JobRow(
                    status.name(),
                    status.schedules(),
                    running == null ? null : RunRow.of(running),
                    history.isEmpty() ? null : history.get(0),
                    status.nextRun(),
                    status.lastSuccess(),
                    status.failures(),
                    status.overdue(),
                    status.isFailingRepeatedly(),
                    history);
        }

        JobRow withoutHistory() {
            return new JobRow(
                    name, schedules, running, lastRun, nextRun, lastSuccess, failures, overdue, keepsFailing, null);
        }
    }

    /**
     * One run of a job.
     *
     * @param tick the time at which the run was due
     * @param cause {@code schedule}, {@code catch-up} or {@code manual}
     * @param attempt starts at 1 and increases with each retry after a crash
     * @param outcome {@code running}, {@code succeeded}, {@code failed}, {@code crashed} or {@code skipped}
     * @param failure the exception class; absent unless the run failed
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record RunRow(
            @IsoText Instant tick,
            String cause,
            int attempt,
            String instance,
            @IsoText Instant startedAt,
            @IsoText Duration duration,
            String outcome,
            @Nullable String failure) {

        static RunRow of(JobRun run) {
            return new RunRow(
                    run.tick().time(),
                    ReportText.of(run.tick().cause()),
                    run.tick().attempt(),
                    run.instance(),
                    run.startedAt(),
                    run.duration(),
                    ReportText.of(run.outcome()),
                    run.failure());
        }
    }
}
