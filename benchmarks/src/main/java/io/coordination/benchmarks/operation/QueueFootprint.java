package io.coordination.benchmarks.operation;

import io.coordination.benchmarks.report.Heap;
import io.coordination.operation.Priority;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.BiFunction;

/** Measures the heap used by one queued task when the submitter keeps no reference to it. */
final class QueueFootprint {

    private static final int TASK_COUNT = 100_000;

    /** Enough tasks to trigger a queue's one-time allocations, but too few to grow its arrays. */
    private static final int WARM_UP_TASKS = 100;

    private static final Priority[] PRIORITIES = Priority.values();

    private QueueFootprint() {}

    static double measureSinglePriority(PrioritizedQueue queue) throws InterruptedException {
        return measure(queue, (index, done) -> queue.submit(() -> countDown(done)));
    }

    static double measureMixedPriorities(PrioritizedQueue queue) throws InterruptedException {
        return measure(
                queue, (index, done) -> queue.submit(PRIORITIES[index % PRIORITIES.length], () -> countDown(done)));
    }

    /** Measures the bytes per queued task, and closes the queue. */
    private static double measure(PrioritizedQueue queue, BiFunction<Integer, CountDownLatch, Future<?>> submit)
            throws InterruptedException {
        try (queue) {
            fill(queue, submit, WARM_UP_TASKS);
            return (double) fill(queue, submit, TASK_COUNT) / TASK_COUNT;
        }
    }

    private static long fill(PrioritizedQueue queue, BiFunction<Integer, CountDownLatch, Future<?>> submit, int count)
            throws InterruptedException {
        CountDownLatch done = new CountDownLatch(count);
        Gate gate = Gate.block(queue);
        long before = Heap.usedBytes();
        for (int i = 0; i < count; i++) {
            if (submit.apply(i, done).isDone()) {
                throw new IllegalStateException("Operations must not run while the execution slot is occupied.");
            }
        }
        long heapGrowth = Heap.growthSince(before, queue);
        gate.open();
        done.await();
        return heapGrowth;
    }

    private static boolean countDown(CountDownLatch done) {
        done.countDown();
        return true;
    }
}
