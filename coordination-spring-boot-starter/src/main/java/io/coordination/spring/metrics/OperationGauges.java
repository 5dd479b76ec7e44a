package io.coordination.spring.metrics;

import io.coordination.Internal;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationCounts;
import io.coordination.operation.Priority;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * The gauges for an operation executor.
 *
 * @hidden
 */
@Internal
public final class OperationGauges {

    private final String name;
    private final AtomicOperationExecutor executor;

    /**
     * Creates the gauges.
     *
     * @param name the name of the executor, added as a tag to every meter
     */
    public OperationGauges(String name, AtomicOperationExecutor executor) {
        this.name = name;
        this.executor = executor;
    }

    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry, "coordination.operation.").with(OperationTags.EXECUTOR, name);
        var counts = new StatusMeters<>(meters, executor, AtomicOperationExecutor::counts);
        for (Priority priority : Priority.values()) {
            counts.with(OperationTags.PRIORITY, OperationTags.of(priority))
                    .gauge(
                            "queued",
                            "Operations waiting for their turn",
                            now -> now.queued().getOrDefault(priority, 0));
        }
        counts.gauge("waiting", "Operations waiting for their dependencies", OperationCounts::waiting);
        counts.gauge("queue.remaining", "Remaining capacity of the operation queue", OperationCounts::remaining);
        counts.gauge("running", "Operations currently running", OperationCounts::running);
        counts.gauge("abandoned", "Cancelled operations whose body is still running", OperationCounts::abandoned);
    }
}
