package io.coordination.spring.actuate;

import io.coordination.job.JobRun;
import io.coordination.job.JobStatus;
import io.coordination.job.ScheduledJobs;
import io.coordination.spring.actuate.JobsReport.RunRow;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads all jobs from the store. A history has up to 5 KB, so it is cached until the status of its job changes. One call at a time, on any thread.
 */
final class JobsQuery {

    /** A skipped run may leave the status as it was. So each call also refreshes this many of the oldest cached histories. */
    private static final int REREAD = 16;

    /** @param readIn the number of the call that has read the history */
    record Job(JobStatus status, List<RunRow> history, long readIn) {}

    private final ScheduledJobs jobs;
    private Map<String, Job> cache = Map.of();
    private long calls;

    JobsQuery(ScheduledJobs jobs) {
        this.jobs = jobs;
    }

    /** Returns the jobs by name. Blocks, and throws if the store does not answer. */
    Map<String, Job> read() {
        List<JobStatus> statuses = jobs.statuses();
        Map<String, List<JobRun>> histories = jobs.histories(toRead(statuses));
        calls++;
        Map<String, Job> current = new HashMap<>();
        for (JobStatus status : statuses) {
            List<JobRun> runs = histories.get(status.name());
            Job before = cache.get(status.name());
            if (runs != null) {
                current.put(
                        status.name(),
                        new Job(status, runs.stream().map(RunRow::of).toList(), calls));
            } else if (before != null) {
                current.put(status.name(), new Job(status, before.history, before.readIn));
            }
        }
        cache = current;
        return current;
    }

    private Set<String> toRead(List<JobStatus> statuses) {
        Stream<JobStatus> oldest = cache.values().stream()
                .sorted(Comparator.comparingLong(Job::readIn))
                .limit(REREAD)
                .map(Job::status);
        return Stream.concat(statuses.stream().filter(this::mayHaveRun), oldest)
                .map(JobStatus::name)
                .collect(Collectors.toSet());
    }

    /** While a job is running, its next run moves with the time. */
    private boolean mayHaveRun(JobStatus now) {
        Job before = cache.get(now.name());
        return before == null
                || !Objects.equals(before.status.lastSuccess(), now.lastSuccess())
                || before.status.failures() != now.failures()
                || (now.running() == null && !Objects.equals(before.status.nextRun(), now.nextRun()));
    }
}
