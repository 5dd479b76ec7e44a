package io.coordination.time;

/**
 * Runs tasks at a given time of the monotonic clock.
 *
 * <p>The methods may be called from any thread, and tasks run sequentially on the scheduler's own thread. Neither the
 * methods nor the tasks may block. An exception thrown by a task is reported and does not affect later tasks. A task
 * may run late, but never early.
 */
public interface Scheduler extends AutoCloseable {

    /**
     * Schedules {@code task} to run once.
     *
     * @param nanos the earliest time, on the scale of {@link Moment#nanos()}
     * @param task the task, which must not block
     * @return a handle that cancels the task if it has not started
     */
    Scheduled at(long nanos, Runnable task);

    /** Discards the scheduled tasks and releases the thread. Idempotent. */
    @Override
    void close();

    /** A task that has been scheduled. */
    @FunctionalInterface
    interface Scheduled {

        /** Cancels the task unless it has already started. Idempotent. */
        void cancel();
    }
}
