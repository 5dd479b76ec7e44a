package io.coordination.spring.metrics;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationCounts;
import io.coordination.operation.Priority;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToIntFunction;

/** The gauges of an executor of operations. */
public final class OperationGauges {

    private final String name;
    private final AtomicOperationExecutor executor;

    /** @param name the name of the executor, which is a tag of every meter */
    public OperationGauges(String name, AtomicOperationExecutor executor) {
        this.name = name;
        this.executor = executor;
    }

    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry, "coordination.operation.").with(OperationTags.EXECUTOR, name);
        for (Priority priority : Priority.values()) {
            Meters tagged = meters.with(OperationTags.PRIORITY, OperationTags.of(priority));
            gauge(
                    tagged,
                    "queued",
                    "Operations whose turn has not come",
                    it -> it.queued().getOrDefault(priority, 0));
        }
        gauge(meters, "waiting", "Operations that wait for others on which they depend", OperationCounts::waiting);
        gauge(meters, "queue.remaining", "Operations that the queue still takes", OperationCounts::remaining);
        gauge(meters, "running", "Operations that have their turn", OperationCounts::running);
        gauge(meters, "abandoned", "Cancelled operations whose body still runs", OperationCounts::abandoned);
    }

    private void gauge(Meters meters, String meter, String description, ToIntFunction<OperationCounts> count) {
        meters.gauge(meter, description, executor, it -> count.applyAsInt(it.counts()));
    }
}
