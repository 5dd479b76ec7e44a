package io.coordination.benchmarks.jobs;

import java.util.HashSet;
import java.util.Set;

/** The runs of all instances since the last tick. Safe for any thread. */
final class Runs {

    /** @param lastFirstRun when the last of the jobs had its first run, in milliseconds of the epoch */
    record Tick(int runs, int jobs, long lastFirstRun) {}

    private final Set<String> jobs = new HashSet<>();
    private int runs;
    private long lastFirstRun;

    synchronized void add(String job) {
        runs++;
        if (jobs.add(job)) {
            lastFirstRun = System.currentTimeMillis();
        }
    }

    /** Begins the count of the next tick. */
    synchronized Tick take() {
        Tick tick = new Tick(runs, jobs.size(), lastFirstRun);
        jobs.clear();
        runs = 0;
        return tick;
    }
}
