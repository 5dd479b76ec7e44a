package io.coordination.benchmarks.operation;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.Priority;
import io.coordination.spring.metrics.ObservedOperations;
import io.coordination.spring.metrics.OperationGauges;
import io.coordination.spring.metrics.OperationMeters;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * An operation executor that runs one operation at a time. Creates a new operation for each task, as applications do.
 */
final class OperationQueue implements PrioritizedQueue {

    private static final String NAME = "benchmark";

    private final AtomicOperationExecutor executor;

    private OperationQueue(OperationExecutorBuilder builder) {
        executor = builder.build();
    }

    /** Configures meters as the starter does for an application with a meter registry and no observation registry. */
    static OperationQueue withMeters(int capacity) {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        OperationMeters meters = new OperationMeters(NAME);
        meters.bindTo(registry);
        OperationQueue operations = new OperationQueue(builder(capacity)
                .observer(meters)
                .surroundings(new ObservedOperations(
                        NAME, OperationOptions.defaults(), () -> ObservationRegistry.NOOP, null, meters)));
        new OperationGauges(NAME, operations.executor).bindTo(registry);
        return operations;
    }

    static OperationQueue withoutMeters(int capacity) {
        return new OperationQueue(builder(capacity));
    }

    private static OperationExecutorBuilder builder(int capacity) {
        return new OperationExecutorBuilder().queueCapacity(capacity);
    }

    AtomicOperationExecutor executor() {
        return executor;
    }

    /** Runs the task on the calling thread. */
    Object execute(Supplier<?> body) throws InterruptedException {
        return executor.execute(operation(body));
    }

    @Override
    public Future<?> submit(Supplier<?> body) {
        return executor.submit(operation(body)).result();
    }

    @Override
    public Future<?> submit(Priority priority, Supplier<?> body) {
        return executor.submit(operation(body).withPriority(priority)).result();
    }

    private static Operation<Object> operation(Supplier<?> body) {
        return Operation.of(NAME, context -> body.get());
    }

    @Override
    public void close() {
        executor.close();
    }
}
