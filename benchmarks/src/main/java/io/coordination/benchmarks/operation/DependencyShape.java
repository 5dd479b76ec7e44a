package io.coordination.benchmarks.operation;

import io.coordination.benchmarks.report.Heap;
import io.coordination.operation.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/**
 * Shapes of dependency graphs. All shapes have the same number of operations and, except for {@link #NONE}, of
 * dependencies.
 */
enum DependencyShape {
    NONE("no dependencies") {
        @Override
        Operation<?> connect(Operation<?> operation, int number) {
            return operation;
        }
    },
    CHAIN("a chain: each depends on the previous one") {
        @Override
        Operation<?> connect(Operation<?> operation, int number) {
            return number == 0 ? operation : operation.dependsOn(id(number - 1));
        }
    },
    FAN_IN("one depends on 10,000") {
        @Override
        Operation<?> connect(Operation<?> operation, int number) {
            return number < COUNT
                    ? operation
                    : operation.dependsOn(IntStream.range(0, COUNT)
                            .mapToObj(DependencyShape::id)
                            .toArray(String[]::new));
        }
    },
    FAN_OUT("10,000 depend on one") {
        @Override
        Operation<?> connect(Operation<?> operation, int number) {
            return number == 0 ? operation : operation.dependsOn(id(0));
        }
    };

    private static final int COUNT = 10_000;

    private final String label;

    DependencyShape(String label) {
        this.label = label;
    }

    /**
     * The total cost of the operations.
     *
     * @param submitNanos the nanoseconds to submit them, individually or as a batch
     * @param runNanos the nanoseconds from then until the last body has run
     * @param bytes the heap growth, including the operations
     */
    record Cost(double submitNanos, double runNanos, double bytes) {

        /** Returns the cost per dependency, beyond the cost of operations without dependencies. */
        Cost perEdge(Cost baseline) {
            return new Cost(
                    (submitNanos - baseline.submitNanos) / COUNT,
                    (runNanos - baseline.runNanos) / COUNT,
                    (bytes - baseline.bytes) / COUNT);
        }

        /** Returns the cost per operation. */
        Cost perOperation() {
            return new Cost(submitNanos / (COUNT + 1), runNanos / (COUNT + 1), bytes / (COUNT + 1));
        }
    }

    String label() {
        return label;
    }

    /**
     * Measures the cost of this shape. Uses a new executor, because an executor remembers the ids of finished
     * operations.
     */
    Cost measure(boolean asBatch) throws InterruptedException {
        try (Operations queue = Operations.withMeters(2 * COUNT)) {
            CountDownLatch done = new CountDownLatch(COUNT + 1);
            Gate gate = Gate.closed(queue);
            long before = Heap.used();
            List<Operation<?>> operations = operations(done);
            long start = System.nanoTime();
            submit(queue, operations, asBatch);
            long submitted = System.nanoTime();
            operations.clear();
            long heapGrowth = Heap.growthSince(before, queue);
            long opened = System.nanoTime();
            gate.open();
            done.await();
            return new Cost(submitted - start, System.nanoTime() - opened, heapGrowth);
        }
    }

    private List<Operation<?>> operations(CountDownLatch done) {
        List<Operation<?>> operations = new ArrayList<>(COUNT + 1);
        for (int i = 0; i <= COUNT; i++) {
            Operation<?> operation = Operation.of("benchmark", context -> {
                done.countDown();
                return 1;
            });
            operations.add(connect(operation.withId(id(i)), i));
        }
        return operations;
    }

    private static void submit(Operations queue, List<Operation<?>> operations, boolean asBatch) {
        if (asBatch) {
            queue.executor().submitAll(operations);
        } else {
            for (Operation<?> operation : operations) {
                queue.executor().submit(operation);
            }
        }
    }

    abstract Operation<?> connect(Operation<?> operation, int number);

    private static String id(int number) {
        return "operation-" + number;
    }
}
