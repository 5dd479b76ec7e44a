package io.coordination.spring.actuate;

import io.coordination.job.JobRun;
import io.coordination.job.JobStatus;
import io.coordination.job.ScheduledJobs;
import io.coordination.spring.actuate.JobsReport.RunRow;
import io.coordination.spring.internal.monitoring.DataFilter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads all jobs from the store. A history can be up to 5 KB, so it is cached until the status of its job changes. May
 * be called from any thread, but not concurrently.
 */
final class JobsQuery {

    /**
     * A skipped run may leave the status unchanged, so each call also refreshes this many of the oldest cached
     * histories.
     */
    private static final int HISTORIES_REFRESHED_PER_CALL = 16;

    /**
     * A job with its cached history.
     *
     * @param readIn the sequence number of the call that read the history
     */
    record Job(JobStatus status, List<RunRow> history, long readIn) {}

    private final ScheduledJobs jobs;
    private final DataFilter filter;
    private Map<String, Job> cache = Map.of();
    private long callCount;

    JobsQuery(ScheduledJobs jobs, DataFilter filter) {
        this.jobs = jobs;
        this.filter = filter;
    }

    /** Returns the jobs by name. Blocks, and throws an exception if the store does not respond. */
    Map<String, Job> read() {
        List<JobStatus> statuses = jobs.statuses();
        Map<String, List<JobRun>> histories = jobs.histories(namesToRefresh(statuses));
        callCount++;
        Map<String, Job> current = new HashMap<>();
        for (JobStatus status : statuses) {
            List<JobRun> runs = histories.get(status.name());
            Job cached = cache.get(status.name());
            if (runs != null) {
                List<RunRow> history =
                        runs.stream().map(RunRow::of).map(filter::apply).toList();
                current.put(status.name(), new Job(status, history, callCount));
            } else if (cached != null) {
                current.put(status.name(), new Job(status, cached.history, cached.readIn));
            }
        }
        cache = current;
        return current;
    }

    private Set<String> namesToRefresh(List<JobStatus> statuses) {
        Stream<JobStatus> oldest = cache.values().stream()
                .sorted(Comparator.comparingLong(Job::readIn))
                .limit(HISTORIES_REFRESHED_PER_CALL)
                .map(Job::status);
        return Stream.concat(statuses.stream().filter(this::mayHaveRun), oldest)
                .map(JobStatus::name)
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether the job may have run since it was cached. The next run time of a running job is ignored, because
     * it advances with the clock.
     */
    private boolean mayHaveRun(JobStatus status) {
        Job cached = cache.get(status.name());
        return cached == null
                || !Objects.equals(cached.status.lastSuccess(), status.lastSuccess())
                || cached.status.failures() != status.failures()
                || (status.running() == null && !Objects.equals(cached.status.nextRun(), status.nextRun()));
    }
}
