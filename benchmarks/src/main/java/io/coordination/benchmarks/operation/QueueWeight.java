package io.coordination.benchmarks.operation;

import io.coordination.benchmarks.report.Heap;
import io.coordination.operation.Priority;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.BiFunction;

/** Measures the heap used by one queued body when the submitter keeps no reference to it. */
final class QueueWeight {

    private static final int QUEUED = 100_000;

    /** Enough to trigger a queue's one-time allocations, but too few to grow its arrays. */
    private static final int WARM_UP = 100;

    private static final Priority[] PRIORITIES = Priority.values();

    private QueueWeight() {}

    static double ofOnePriority(PriorityQueueing queue) throws InterruptedException {
        return of(queue, (number, done) -> queue.submit(() -> count(done)));
    }

    static double ofMixedPriorities(PriorityQueueing queue) throws InterruptedException {
        return of(queue, (number, done) -> queue.submit(PRIORITIES[number % PRIORITIES.length], () -> count(done)));
    }

    /** Measures the bytes per queued body, and closes the queue. */
    private static double of(PriorityQueueing queue, BiFunction<Integer, CountDownLatch, Future<?>> submit)
            throws InterruptedException {
        try (queue) {
            fill(queue, submit, WARM_UP);
            return (double) fill(queue, submit, QUEUED) / QUEUED;
        }
    }

    private static long fill(PriorityQueueing queue, BiFunction<Integer, CountDownLatch, Future<?>> submit, int count)
            throws InterruptedException {
        CountDownLatch done = new CountDownLatch(count);
        Gate gate = Gate.closed(queue);
        long before = Heap.used();
        for (int i = 0; i < count; i++) {
            if (submit.apply(i, done).isDone()) {
                throw new IllegalStateException("Operations must not run while the turn is held.");
            }
        }
        long grown = Heap.grownSince(before, queue);
        gate.open();
        done.await();
        return grown;
    }

    private static boolean count(CountDownLatch done) {
        done.countDown();
        return true;
    }
}
