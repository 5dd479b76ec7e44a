package io.coordination.benchmarks.jobs;

/** The libraries that are compared. */
enum Library {
    STARTER("**`@SchedulerLock`**"),
    SHEDLOCK("ShedLock");

    final String label;

    Library(String label) {
        this.label = label;
    }
}
