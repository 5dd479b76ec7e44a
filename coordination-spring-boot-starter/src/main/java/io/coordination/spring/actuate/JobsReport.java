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
 * The scheduled jobs of one instance with their runs on all instances, in {@link CoordinationReport}. Times are by the clock of the store.
 *
 * @param total the number of jobs of this instance, even if the limit omits rows
 * @param jobs sorted by name, after those that are overdue or keep failing
 * @param warning why the instances do not share ticks and histories; absent if they are shared
 * @param readAt when the store last returned the jobs for a report; absent if it never has
 * @param problem why the rows are not current; absent if they are
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record JobsReport(
        int total,
        List<JobRow> jobs,
        @Nullable String warning,
        @IsoText @Nullable Instant readAt,
        @Nullable String problem) {

    /**
     * A job.
     *
     * @param running the current run; absent if there is none
     * @param lastRun the first entry of the history; absent if there is none
     * @param nextRun absent if no further tick follows
     * @param lastSuccess the end of the last successful run; absent if there was none
     * @param failures the number of runs that have failed or crashed since then
     * @param history the last runs that have ended, the latest first; absent if it was not requested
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

        /** Jobs that are overdue or keep failing come first, so that no limit hides them. Then by name. */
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
                    status.keepsFailing(),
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
     * @param tick when it was due
     * @param cause {@code schedule}, {@code catch-up} or {@code manual}
     * @param attempt 1, and one more for each retry after a crash
     * @param outcome {@code running}, {@code succeeded}, {@code failed}, {@code crashed} or {@code skipped}
     * @param failure the class of the exception; absent unless it has failed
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
