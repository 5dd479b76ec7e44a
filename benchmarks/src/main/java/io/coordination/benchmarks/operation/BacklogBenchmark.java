package io.coordination.benchmarks.operation;

import io.coordination.benchmarks.report.Spread;
import io.coordination.operation.Priority;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;

/**
 * Fills a queue while its only execution slot is occupied, then drains it, and reports the cost of an additional
 * operation at each queue length. Runs as a separate program, because a million operations need their own heap.
 */
final class BacklogBenchmark {

    static final List<Integer> QUEUE_LENGTHS = List.of(0, 1_000, 100_000, 1_000_000);

    /** The number of operations that are timed at each queue length. */
    private static final int SAMPLE_SIZE = 1_000;

    private static final int TOTAL = 1_000_000 + SAMPLE_SIZE;
    private static final int WARM_UP_PASSES = 2;
    private static final int PASSES = 5;

    private static final Priority[] PRIORITIES = Priority.values();

    private final CountDownLatch drained = new CountDownLatch(1);
    private final long[] dequeuedAt = new long[TOTAL / SAMPLE_SIZE + 1];
    private int remaining = TOTAL;

    private BacklogBenchmark() {}

    /** The cost at one queue length, in nanoseconds. */
    record Cost(double enqueueNanos, double dequeueNanos) {}

    /** The only argument is whether to measure the baseline. Prints the median of several passes. */
    public static void main(String[] arguments) throws InterruptedException {
        boolean isBaseline = Boolean.parseBoolean(arguments[0]);
        Map<Integer, List<Cost>> costsByLength = new TreeMap<>();
        for (int pass = 0; pass < WARM_UP_PASSES + PASSES; pass++) {
            try (PrioritizedQueue queue =
                    isBaseline ? new PriorityPool(2 * TOTAL) : OperationQueue.withMeters(2 * TOTAL)) {
                Map<Integer, Cost> costs = new BacklogBenchmark().measure(queue);
                if (pass >= WARM_UP_PASSES) {
                    costs.forEach((queued, cost) -> costsByLength
                            .computeIfAbsent(queued, key -> new ArrayList<>())
                            .add(cost));
                }
            }
        }
        costsByLength.forEach((queued, costs) -> System.out.println("queued=" + queued + ","
                + Spread.of(costs.stream().map(Cost::enqueueNanos).toList()).median() + ","
                + Spread.of(costs.stream().map(Cost::dequeueNanos).toList()).median()));
    }

    /** Parses the output into costs by queue length. */
    static Map<Integer, Cost> parse(String output) {
        Map<Integer, Cost> costs = new TreeMap<>();
        output.lines().filter(line -> line.startsWith("queued=")).forEach(line -> {
            String[] values = line.substring("queued=".length()).split(",", -1);
            costs.put(
                    Integer.valueOf(values[0]), new Cost(Double.parseDouble(values[1]), Double.parseDouble(values[2])));
        });
        if (!costs.keySet().containsAll(QUEUE_LENGTHS)) {
            throw new IllegalStateException(
                    "Expected results for " + QUEUE_LENGTHS + ", but found only " + costs.keySet() + " in:\n" + output);
        }
        return costs;
    }

    /** Submits the tasks on the calling thread, and then releases the task that occupies the execution slot. */
    private Map<Integer, Cost> measure(PrioritizedQueue queue) throws InterruptedException {
        Gate gate = Gate.block(queue);
        Map<Integer, Double> enqueueNanos = new TreeMap<>();
        int submitted = 0;
        for (int queued : QUEUE_LENGTHS) {
            submit(queue, submitted, queued);
            long start = System.nanoTime();
            submit(queue, queued, queued + SAMPLE_SIZE);
            enqueueNanos.put(queued, (double) (System.nanoTime() - start) / SAMPLE_SIZE);
            submitted = queued + SAMPLE_SIZE;
        }
        gate.open();
        drained.await();
        Map<Integer, Cost> costs = new TreeMap<>();
        enqueueNanos.forEach((queued, nanos) -> costs.put(queued, new Cost(nanos, dequeueNanos(queued))));
        return costs;
    }

    private void submit(PrioritizedQueue queue, int from, int to) {
        for (int index = from; index < to; index++) {
            if (queue.submit(PRIORITIES[index % PRIORITIES.length], this::recordDequeue)
                    .isDone()) {
                throw new IllegalStateException("Operations must not run while the execution slot is occupied.");
            }
        }
    }

    /**
     * Records the progress of draining the queue. Calls are sequential, so no lock is needed. The first call only
     * records the start time.
     */
    private boolean recordDequeue() {
        if (remaining % SAMPLE_SIZE == 0) {
            dequeuedAt[remaining / SAMPLE_SIZE] = System.nanoTime();
        }
        if (--remaining == 0) {
            dequeuedAt[0] = System.nanoTime();
            drained.countDown();
        }
        return true;
    }

    private double dequeueNanos(int queued) {
        return (double) (dequeuedAt[queued / SAMPLE_SIZE] - dequeuedAt[queued / SAMPLE_SIZE + 1]) / SAMPLE_SIZE;
    }
}
