package io.coordination.benchmarks.operation;

import io.coordination.operation.Priority;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The baseline: a single-threaded JDK pool with a priority queue, made stable by sequence numbers and bounded by a
 * semaphore.
 */
final class PriorityPool implements PrioritizedQueue {

    private final Semaphore freeSlots;
    private final AtomicLong sequence = new AtomicLong();
    private final ThreadPoolExecutor pool =
            new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new PriorityBlockingQueue<>());

    PriorityPool(int capacity) {
        freeSlots = new Semaphore(capacity);
    }

    @Override
    public Future<?> submit(Priority priority, Supplier<?> body) {
        if (!freeSlots.tryAcquire()) {
            throw new IllegalStateException("The queue is full.");
        }
        Task task = new Task(priority, body);
        pool.execute(task);
        return task;
    }

    @Override
    public void close() {
        pool.shutdownNow();
    }

    private final class Task extends FutureTask<Object> implements Comparable<Task> {

        private final Priority priority;
        private final long sequenceNumber = sequence.getAndIncrement();

        Task(Priority priority, Supplier<?> body) {
            super(body::get);
            this.priority = priority;
        }

        @Override
        protected void done() {
            freeSlots.release();
        }

        @Override
        @SuppressWarnings("EnumOrdinal") // the constants are declared from highest to lowest priority
        public int compareTo(Task other) {
            return priority == other.priority
                    ? Long.compare(sequenceNumber, other.sequenceNumber)
                    : Integer.compare(priority.ordinal(), other.priority.ordinal());
        }
    }
}
