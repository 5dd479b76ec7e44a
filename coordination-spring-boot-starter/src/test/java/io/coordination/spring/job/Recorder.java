package io.coordination.spring.job;

import io.coordination.job.JobTick;
import io.coordination.job.ScheduledJobs;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;

/** Records the job calls on one instance. */
final class Recorder {

    private final RecordedRuns runs;
    private final ScheduledJobs jobs;
    private final String node;

    Recorder(RecordedRuns runs, ScheduledJobs jobs, @Value("${coordination.node-id}") String node) {
        this.runs = runs;
        this.jobs = jobs;
        this.node = node;
    }

    /** Records the call, and returns how many calls of the job have been recorded, including this call. */
    int record(String job) {
        return record(job, jobs.currentTick().orElse(null));
    }

    int record(String job, @Nullable JobTick tick) {
        runs.add(new RecordedRuns.Run(job, tick, node, Thread.currentThread().getName()));
        return runs.runsOf(job).size();
    }

    /** Records the call, and blocks until the test lets the job continue. */
    void recordAndWait(String job) throws InterruptedException, ExecutionException {
        record(job);
        runs.whenReleased(job).get();
    }
}
