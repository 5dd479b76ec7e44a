package io.coordination.job;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The scheduled jobs of this instance, as applications and operators see them. Safe for any thread. */
public interface ScheduledJobs {

    /** {@return the tick for which the calling thread runs a job} It is empty in a direct call. A Mono or Flux has it in its context, under its class. */
    Optional<JobTick> currentTick();

    /** {@return the names of all jobs, sorted} Does not block. */
    List<String> names();

    /** {@return the job as this instance has last read it; empty if it has no job of this name} Does not block. */
    Optional<JobStatus> status(String job);

    /**
     * {@return all jobs, sorted by name} Reads the store, and blocks until it has answered.
     *
     * @throws RuntimeException if the store does not answer
     */
    List<JobStatus> statuses();

    /**
     * {@return the last 20 runs of each job on all instances, the latest first} Reads the store, and blocks until it has answered.
     *
     * @throws RuntimeException if the store does not answer
     */
    default Map<String, List<JobRun>> histories() {
        return histories(names());
    }

    /**
     * {@return the {@linkplain #histories() histories} of some jobs} It has no entry for a name of which this instance has no job.
     *
     * @throws RuntimeException if the store does not answer
     */
    Map<String, List<JobRun>> histories(Collection<String> jobs);

    /**
     * Asks for one run on this instance, outside of the schedules, and returns at once. The run begins when no other one is going on and the scheduler
     * has a free thread. Requests before that share it. A {@code @LeaderOnly} job runs only if this instance is the leader.
     *
     * @throws IllegalArgumentException if this instance has no job of this name
     */
    void runNow(String job);

    /** {@return why each instance keeps its ticks and its history to itself, with the remedy} Does not block. */
    Optional<String> warning();

    /** Tells the listener the name of each present and later job, on any thread and possibly more than once. */
    void onJob(Consumer<String> listener);
}
