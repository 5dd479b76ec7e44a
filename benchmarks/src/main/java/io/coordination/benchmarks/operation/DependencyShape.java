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
        Operation<?> addDependencies(Operation<?> operation, int index) {
            return operation;
        }
    },
    CHAIN("a chain: each depends on the previous one") {
        @Override
        Operation<?> addDependencies(Operation<?> operation, int index) {
            return index == 0 ? operation : operation.dependsOn(id(index - 1));
        }
    },
    FAN_IN("one depends on 10,000") {
        @Override
        Operation<?> addDependencies(Operation<?> operation, int index) {
            return index < DEPENDENCY_COUNT
                    ? operation
                    : operation.dependsOn(IntStream.range(0, DEPENDENCY_COUNT)
                            .mapToObj(DependencyShape::id)
                            .toArray(String[]::new));
        }
    },
    FAN_OUT("10,000 depend on one") {
        @Override
        Operation<?> addDependencies(Operation<?> operation, int index) {
            return index == 0 ? operation : operation.dependsOn(id(0));
        }
    };

    private static final int DEPENDENCY_COUNT = 10_000;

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
        Cost perDependency(Cost baseline) {
            return new Cost(
                    (submitNanos - baseline.submitNanos) / DEPENDENCY_COUNT,
                    (runNanos - baseline.runNanos) / DEPENDENCY_COUNT,
                    (bytes - baseline.bytes) / DEPENDENCY_COUNT);
        }

        /** Returns the cost per operation. */
        Cost perOperation() {
            return new Cost(
                    submitNanos / (DEPENDENCY_COUNT + 1),
                    runNanos / (DEPENDENCY_COUNT + 1),
                    bytes / (DEPENDENCY_COUNT + 1));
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
        try (OperationQueue queue = OperationQueue.withMeters(2 * DEPENDENCY_COUNT)) {
            CountDownLatch done = new CountDownLatch(DEPENDENCY_COUNT + 1);
            Gate gate = Gate.block(queue);
            long before = Heap.usedBytes();
            List<Operation<?>> operations = createOperations(done);
            long start = System.nanoTime();
            submit(queue, operations, asBatch);
            long submittedAt = System.nanoTime();
            operations.clear();
            long heapGrowth = Heap.growthSince(before, queue);
            long openedAt = System.nanoTime();
            gate.open();
            done.await();
            return new Cost(submittedAt - start, System.nanoTime() - openedAt, heapGrowth);
        }
    }

    private List<Operation<?>> createOperations(CountDownLatch done) {
        List<Operation<?>> operations = new ArrayList<>(DEPENDENCY_COUNT + 1);
        for (int i = 0; i <= DEPENDENCY_COUNT; i++) {
            Operation<?> operation = Operation.of("benchmark", context -> {
                done.countDown();
                return 1;
            });
            operations.add(addDependencies(operation.withId(id(i)), i));
        }
        return operations;
    }

    private static void submit(OperationQueue queue, List<Operation<?>> operations, boolean asBatch) {
        if (asBatch) {
            queue.executor().submitAll(operations);
        } else {
            for (Operation<?> operation : operations) {
                queue.executor().submit(operation);
            }
        }
    }

    abstract Operation<?> addDependencies(Operation<?> operation, int index);

    private static String id(int index) {
        return "operation-" + index;
    }
}
