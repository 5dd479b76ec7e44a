package io.coordination.benchmarks.jobs;

import java.util.HashSet;
import java.util.Set;

/** Counts the job runs on all instances since the last tick (scheduled execution time). Thread-safe. */
final class RunCounter {

    /**
     * The runs of one tick.
     *
     * @param allJobsRanAt the time at which the last job had its first run, in epoch milliseconds
     */
    record Tick(int runs, int jobs, long allJobsRanAt) {}

    private final Set<String> jobs = new HashSet<>();
    private int runs;
    private long allJobsRanAt;

    synchronized void add(String job) {
        runs++;
        if (jobs.add(job)) {
            allJobsRanAt = System.currentTimeMillis();
        }
    }

    /** Returns the counts for the current tick and resets them for the next one. */
    synchronized Tick getAndReset() {
        Tick tick = new Tick(runs, jobs.size(), allJobsRanAt);
        jobs.clear();
        runs = 0;
        return tick;
    }
}
