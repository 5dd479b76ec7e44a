package io.coordination.test;

import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * A time source that advances only when a test requests it, with a scheduler that runs its tasks on the thread that
 * advances the time. Thread-safe, but only one thread at a time may advance the time.
 */
public final class VirtualTime implements TimeSource, Scheduler {

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::at).thenComparingLong(Task::number));
    private long nanos = 1_000_000;
    private long wallMicros = 1_700_000_000_000_000L;
    private long sequence;

    @Override
    public Moment now() {
        synchronized (tasks) {
            return new Moment(nanos, wallMicros);
        }
    }

    @Override
    public Scheduled at(long when, Runnable action) {
        synchronized (tasks) {
            Task task = new Task(when, sequence++, action);
            tasks.add(task);
            return () -> {
                synchronized (tasks) {
                    tasks.remove(task);
                }
            };
        }
    }

    /**
     * Advances both clocks and runs the tasks that become due, each at its scheduled time. A task may also advance the
     * time.
     */
    public void advance(Duration duration) {
        long end = now().nanos() + duration.toNanos();
        while (true) {
            Task nextTask;
            synchronized (tasks) {
                nextTask = tasks.peek();
                if (nextTask == null || nextTask.at > end) {
                    advanceTo(Math.max(nanos, end));
                    return;
                }
                tasks.remove(nextTask);
                advanceTo(Math.max(nanos, nextTask.at));
            }
            nextTask.action.run();
        }
    }

    /**
     * Simulates a suspended machine: the wall clock advances, but the monotonic clock stands still and no task runs.
     */
    public void suspend(Duration duration) {
        synchronized (tasks) {
            wallMicros += duration.toNanos() / 1_000;
        }
    }

    /** Sets the wall clock forward, or back for a negative duration. */
    public void stepWallClock(Duration duration) {
        suspend(duration);
    }

    /** {@return the number of scheduled tasks} */
    public int scheduled() {
        synchronized (tasks) {
            return tasks.size();
        }
    }

    @Override
    public void close() {
        synchronized (tasks) {
            tasks.clear();
        }
    }

    private void advanceTo(long end) {
        wallMicros += (end - nanos) / 1_000;
        nanos = end;
    }

    private record Task(long at, long number, Runnable action) {}
}
