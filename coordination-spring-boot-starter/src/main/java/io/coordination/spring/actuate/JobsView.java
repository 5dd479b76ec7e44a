package io.coordination.spring.actuate;

import io.coordination.job.JobStatus;
import io.coordination.job.ScheduledJobs;
import io.coordination.spring.actuate.JobsReport.JobRow;
import io.coordination.spring.internal.monitoring.DataFilter;
import io.coordination.spring.internal.monitoring.SharedQuery;
import io.coordination.time.TimeSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports scheduled jobs. A call blocks for at most 2 s, and then falls back to the local state of this instance.
 * Thread-safe.
 */
public final class JobsView {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.job");

    private final ScheduledJobs jobs;
    private final SharedQuery<Map<String, JobsQuery.Job>> storedJobs;

    /** @param hideData whether to omit exception messages */
    public JobsView(ScheduledJobs jobs, TimeSource time, boolean hideData) {
        this.jobs = jobs;
        DataFilter filter = DataFilter.of(hideData);
        this.storedJobs = new SharedQuery<>("store", new JobsQuery(jobs, filter)::read, Map.of(), time, filter, log);
    }

    /** {@return the jobs, including the history of the named job only; null if this instance has no jobs} */
    public @Nullable JobsReport summary(String jobWithHistory, int maxRows) {
        return report(row -> Stream.of(row.name().equals(jobWithHistory) ? row : row.withoutHistory()), maxRows);
    }

    /** @param name the name of a job or of its lock; null for all */
    @Nullable
    JobsReport report(@Nullable String name, int maxRows) {
        return report(row -> name == null || isNamed(row.name(), name) ? Stream.of(row) : Stream.empty(), maxRows);
    }

    private static boolean isNamed(String job, String name) {
        return job.equals(name) || job.startsWith(name + " [") || job.startsWith(name + " (");
    }

    private @Nullable JobsReport report(Function<JobRow, Stream<JobRow>> selection, int maxRows) {
        List<String> names = jobs.names();
        if (names.isEmpty()) {
            return null;
        }
        SharedQuery.Reading<Map<String, JobsQuery.Job>> reading = storedJobs.read();
        return new JobsReport(
                names.size(),
                names.stream()
                        .flatMap(name -> row(name, reading).stream())
                        .flatMap(selection)
                        .sorted(JobRow.PROBLEMS_FIRST)
                        .limit(maxRows)
                        .toList(),
                jobs.warning().orElse(null),
                reading.readAt(),
                reading.problem());
    }

    /**
     * Uses the local status during a store outage, because an earlier query result would not show that the job has
     * become overdue.
     */
    private Optional<JobRow> row(String name, SharedQuery.Reading<Map<String, JobsQuery.Job>> reading) {
        JobsQuery.Job job = reading.value().get(name);
        Optional<JobStatus> status =
                job == null || reading.problem() != null ? jobs.status(name) : Optional.of(job.status());
        return status.map(jobStatus -> JobRow.of(jobStatus, job == null ? List.of() : job.history()));
    }
}
