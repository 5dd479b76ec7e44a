package io.coordination.job;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Gives applications and operators access to the scheduled jobs of this instance. Thread-safe. */
public interface ScheduledJobs {

    /**
     * {@return the tick of the job that is running on the calling thread} The result is empty if the job method was
     * called directly. For a Mono or Flux, the tick is in the Reactor context, keyed by its class.
     */
    Optional<JobTick> currentTick();

    /** {@return the names of all jobs, sorted} Does not block. */
    List<String> names();

    /** {@return the status that this instance last read, or empty if it has no job with this name} Does not block. */
    Optional<JobStatus> status(String job);

    /**
     * {@return the status of all jobs, sorted by name} Reads from the store and blocks until it responds.
     *
     * @throws RuntimeException if the store does not respond
     */
    List<JobStatus> statuses();

    /**
     * {@return the last 20 runs of each job on all instances, latest first} Reads from the store and blocks until it
     * responds.
     *
     * @throws RuntimeException if the store does not respond
     */
    default Map<String, List<JobRun>> histories() {
        return histories(names());
    }

    /**
     * {@return the {@linkplain #histories() histories} of the given jobs} Names that do not match a job of this
     * instance are omitted.
     *
     * @throws RuntimeException if the store does not respond
     */
    Map<String, List<JobRun>> histories(Collection<String> jobs);

    /**
     * Requests one run on this instance outside the schedules, and returns immediately. <b>During a run, this queues
     * another one.</b> Requests made before it starts are coalesced. A
     * {@code @LeaderOnly} job runs only if this instance is the leader.
     *
     * @throws IllegalArgumentException if this instance has no job with this name
     * @throws IllegalStateException if the job is paused. If this instance has not seen the pause yet, it logs a
     *     warning instead
     */
    void runNow(String job);

    /** Like {@link #pause(String, String)}, in the name of this instance. */
    default void pause(String job) {
        throw new UnsupportedOperationException(getClass().getName() + " does not delegate pause.");
    }

    /**
     * Pauses a job on all instances until it is resumed. A run in progress continues, and no run begins after this
     * method has returned. Blocks until the store has the pause, and for up to 2 s more if a run is just beginning.
     * Pausing a paused job keeps the first pause.
     *
     * @param by who sets the pause, such as a user
     * @throws IllegalArgumentException if this instance has no job with this name
     * @throws IllegalStateException if the instances {@linkplain #warning() do not share their jobs}
     * @throws RuntimeException if the store does not respond, in which case the job may be paused
     */
    default void pause(String job, String by) {
        throw new UnsupportedOperationException(getClass().getName() + " does not delegate pause.");
    }

    /**
     * Ends the pause of a job, if it has one. The ticks of the pause are not caught up. Blocks and fails like {@link
     * #pause(String, String)}.
     */
    default void resume(String job) {
        throw new UnsupportedOperationException(getClass().getName() + " does not delegate resume.");
    }

    /**
     * {@return a warning, including the remedy, if the instances do not share their ticks and history} Does not block.
     */
    Optional<String> warning();

    /** Notifies the listener of the name of each current and future job, on any thread and possibly more than once. */
    void addJobListener(Consumer<String> listener);
}
