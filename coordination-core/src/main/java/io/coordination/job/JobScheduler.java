package io.coordination.job;

/**
 * Schedules jobs from code, for example with schedules from a database. Such a job has the same guarantees as an
 * annotated one, and {@link ScheduledJobs} lists it too.
 *
 * <pre>{@code
 * scheduler.schedule(JobDefinition.cron("invoices", "0 0 * * * *"), invoices::send);
 * }</pre>
 *
 * <p>Such a job always has a thread of its own, and never runs without the store.
 *
 * <p>The methods change only this instance, so every instance must call them. Thread-safe.
 */
public interface JobScheduler {

    /**
     * Adds a job, or replaces the one with its name. An unchanged definition leaves the ticks as they are, so the
     * application may repeat this call whenever it reloads its schedules. No run begins before the application has
     * started.
     *
     * @throws IllegalArgumentException if the definition is invalid, or an annotated job has its name. The previous
     *     definition then stays
     */
    void schedule(JobDefinition job, Runnable task);

    /**
     * Removes a job. A run in progress continues.
     *
     * @return false if no job with this name was scheduled from code
     */
    boolean remove(String name);
}
