package io.coordination.spring.job;

import io.coordination.Internal;
import io.coordination.job.JobSettings;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the scheduled methods that are jobs.
 *
 * @hidden
 */
@Internal
public interface JobFinder {

    /**
     * The lock and settings of a job.
     *
     * @param lock the lock name, followed by the key in brackets if there is one
     * @param hasMinimumHold has no effect
     * @hidden
     */
    record Job(String lock, JobSettings settings, boolean hasMinimumHold) {}

    /** Returns the job that the method declares, or null if this finder does not recognize the method as a job. */
    @Nullable
    Job find(ScheduledMethod method);

    /**
     * {@return whether the application may have jobs that this finder recognizes, including in beans that are created
     * later}
     */
    boolean expectsJobs();
}
