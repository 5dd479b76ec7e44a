package io.coordination.benchmarks.jobs;

import io.coordination.annotation.SchedulerLock;
import org.springframework.scheduling.annotation.Scheduled;

/** A bean with one job that only counts its runs. Public so that the key expression can access it. */
public class Job {

    static final String CRON_PROPERTY = "benchmark.cron";
    static final String YEARLY = "0 0 0 1 1 *";

    private final String name;
    private final RunCounter runs;

    Job(String name, RunCounter runs) {
        this.name = name;
        this.runs = runs;
    }

    public String getName() {
        return name;
    }

    @Scheduled(cron = "${" + CRON_PROPERTY + ":" + YEARLY + "}")
    @SchedulerLock(name = "job", key = "target.name")
    public void run() {
        runs.add(name);
    }
}
