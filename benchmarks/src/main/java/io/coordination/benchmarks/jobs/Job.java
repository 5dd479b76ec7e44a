package io.coordination.benchmarks.jobs;

import io.coordination.annotation.SchedulerLock;
import org.springframework.scheduling.annotation.Scheduled;

/** A bean with one job that only counts its runs. Public so that the key expression can access it. */
public class Job {

    static final String CRON_PROPERTY = "benchmark.cron";
    static final String YEARLY = "0 0 0 1 1 *";

    private final String name;
    private final RunCounter runCounter;

    Job(String name, RunCounter runCounter) {
        this.name = name;
        this.runCounter = runCounter;
    }

    public String getName() {
        return name;
    }

    @Scheduled(cron = "${" + CRON_PROPERTY + ":" + YEARLY + "}")
    @SchedulerLock(name = "job", key = "target.name")
    public void run() {
        runCounter.add(name);
    }
}
