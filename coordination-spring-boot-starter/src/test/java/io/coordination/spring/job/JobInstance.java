package io.coordination.spring.job;

import static io.coordination.spring.job.JobInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.job.JobRun;
import io.coordination.job.JobStatus;
import io.coordination.job.ScheduledJobs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.context.ConfigurableApplicationContext;

/** One running instance of an application with jobs. */
record JobInstance(String nodeId, ConfigurableApplicationContext context) {

    private static final Set<JobRun.SkipReason> LOCK_REASONS =
            Set.of(JobRun.SkipReason.LOCK_BUSY, JobRun.SkipReason.MINIMUM_HOLD);

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    ScheduledJobs jobs() {
        return bean(ScheduledJobs.class);
    }

    /** Reads the status of a job from the store. */
    JobStatus status(String job) {
        return jobs().statuses().stream()
                .filter(status -> status.name().equals(job))
                .findAny()
                .orElseThrow(() -> new AssertionError(job + " is not among " + jobs().names()));
    }

    /**
     * Returns the stored runs, oldest first. Omits the ticks without a claim, which depend on the speed of the machine.
     */
    List<JobRun> history(String job) {
        Map<String, List<JobRun>> histories = jobs().histories();
        assertThat(histories.keySet()).contains(job);
        List<JobRun> history = new ArrayList<>(histories.getOrDefault(job, List.of()));
        history.removeIf(
                run -> run.skip() != null && !LOCK_REASONS.contains(run.skip().reason()));
        Collections.reverse(history);
        return history;
    }

    List<JobRun> awaitHistory(String job, int size) {
        assertThat(jobs().names()).contains(job);
        eventually(() -> assertThat(history(job)).as(job).hasSizeGreaterThanOrEqualTo(size));
        return history(job);
    }

    /** Runs a job that has no other concurrent runs, and returns the stored run. */
    JobRun runNow(String job) {
        List<JobRun> before = history(job);
        jobs().runNow(job);
        eventually(() -> assertThat(history(job)).as(job).isNotEqualTo(before));
        List<JobRun> after = history(job);
        return after.get(after.size() - 1);
    }
}
