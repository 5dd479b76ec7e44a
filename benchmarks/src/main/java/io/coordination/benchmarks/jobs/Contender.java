package io.coordination.benchmarks.jobs;

/** The libraries that are compared. */
enum Contender {
    STARTER("**`@SchedulerLock`**"),
    SHEDLOCK("ShedLock");

    final String label;

    Contender(String label) {
        this.label = label;
    }
}
