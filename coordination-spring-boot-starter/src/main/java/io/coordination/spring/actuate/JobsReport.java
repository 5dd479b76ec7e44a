package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.job.JobRun;
import io.coordination.job.JobStatus;
import io.coordination.spring.internal.monitoring.ApplicationData;
import io.coordination.spring.internal.monitoring.ApplicationData.Kind;
import io.coordination.spring.internal.monitoring.ReportText;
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
 * @param jobs the jobs with problems, followed by the others, each sorted by name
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
     * @param longRun the current run if it takes unusually long; otherwise absent
     * @param recentSkip the latest ticks that were skipped unintentionally in the last 15 minutes; absent if there are
     *     none
     * @param pause absent unless the job is paused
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
            @Nullable List<RunRow> history,
            @Nullable RunRow longRun,
            @Nullable RunRow recentSkip,
            @Nullable PauseRow pause) {

        /**
         * Sorts jobs with problems first, so that a limit does not hide them, and then sorts by name.
         */
        public static final Comparator<JobRow> PROBLEMS_FIRST = Comparator.comparing(
                        (JobRow row) -> !row.overdue && !row.keepsFailing)
                .thenComparing(row -> row.longRun == null && row.recentSkip == null && row.pause == null)
                .thenComparing(JobRow::name);

        /** Creates the row of a job that is not paused, has skipped no tick, and does not run unusually long. */
        public JobRow(
                String name,
                List<String> schedules,
                @Nullable RunRow running,
                @Nullable RunRow lastRun,
                @Nullable Instant nextRun,
                @Nullable Instant lastSuccess,
                int failures,
                boolean overdue,
                boolean keepsFailing,
                @Nullable List<RunRow> history) {
            this(
                    name,
                    schedules,
                    running,
                    lastRun,
                    nextRun,
                    lastSuccess,
                    failures,
                    overdue,
                    keepsFailing,
                    history,
                    null,
                    null,
                    null);
        }

        static JobRow of(JobStatus status, List<RunRow> history) {
            RunRow running = status.running() == null ? null : RunRow.of(status.running());
            return new JobRow(
                    status.name(),
                    status.schedules(),
                    running,
                    history.isEmpty() ? null : history.get(0),
                    status.nextRun(),
                    status.lastSuccess(),
                    status.failures(),
                    status.overdue(),
                    status.isFailingRepeatedly(),
                    history,
                    status.runsLong() ? running : null,
                    status.recentSkip() == null ? null : RunRow.of(status.recentSkip()),
                    PauseRow.of(status.pause()));
        }

        JobRow withoutHistory() {
            return new JobRow(
                    name,
                    schedules,
                    running,
                    lastRun,
                    nextRun,
                    lastSuccess,
                    failures,
                    overdue,
                    keepsFailing,
                    null,
                    longRun,
                    recentSkip,
                    pause);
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
     * @param message the beginning of the exception's message; absent if there is none, or if data is hidden
     * @param skipReason why the ticks were skipped, such as {@code no-thread}; absent unless they were
     * @param skippedTicks the number of skipped ticks, beginning with {@code tick}; absent unless they were skipped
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
            @Nullable String failure,
            @ApplicationData(Kind.CONTENT) @Nullable String message,
            @Nullable String skipReason,
            @Nullable Integer skippedTicks) {

        /** Creates a row without a message. */
        public RunRow(
                Instant tick,
                String cause,
                int attempt,
                String instance,
                Instant startedAt,
                Duration duration,
                String outcome,
                @Nullable String failure) {
            this(tick, cause, attempt, instance, startedAt, duration, outcome, failure, null, null, null);
        }

        static RunRow of(JobRun run) {
            JobRun.Skip skip = run.skip();
            return new RunRow(
                    run.tick().time(),
                    ReportText.of(run.tick().cause()),
                    run.tick().attempt(),
                    run.instance(),
                    run.startedAt(),
                    run.duration(),
                    ReportText.of(run.outcome()),
                    run.failure(),
                    run.message(),
                    skip == null ? null : ReportText.of(skip.reason()),
                    skip == null ? null : skip.ticks());
        }
    }
}
