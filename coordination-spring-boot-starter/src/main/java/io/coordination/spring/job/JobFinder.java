package io.coordination.spring.job;

import io.coordination.job.JobSettings;
import org.jspecify.annotations.Nullable;

/** Recognizes the scheduled methods that are jobs. */
public interface JobFinder {

    /**
     * The lock and the settings of a job.
     *
     * @param lock the name of the lock, and the key in brackets if it has one
     * @param hasMinimumHold whether the lock may stay busy long after a run
     */
    record Job(String lock, JobSettings settings, boolean hasMinimumHold) {}

    /** Returns null if the method is no job of this kind. */
    @Nullable
    Job find(ScheduledMethod method);

    /** {@return whether the application may have such jobs, also in beans that are created later} */
    boolean expectsJobs();
}
