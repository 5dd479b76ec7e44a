package io.coordination.spring.metrics;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationCounts;
import io.coordination.operation.Priority;
import io.micrometer.core.instrument.Gauge;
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
        for (Priority priority : Priority.values()) {
            gauge(
                            "queued",
                            "Operations whose turn has not come",
                            counts -> counts.queued().getOrDefault(priority, 0))
                    .tag(OperationTags.PRIORITY, OperationTags.of(priority))
                    .register(registry);
        }
        gauge("waiting", "Operations that wait for others on which they depend", OperationCounts::waiting)
                .register(registry);
        gauge("queue.remaining", "Operations that the queue still takes", OperationCounts::remaining)
                .register(registry);
        gauge("running", "Operations that have their turn", OperationCounts::running)
                .register(registry);
        gauge("abandoned", "Cancelled operations whose body still runs", OperationCounts::abandoned)
                .register(registry);
    }

    private Gauge.Builder<AtomicOperationExecutor> gauge(
            String meter, String description, ToIntFunction<OperationCounts> count) {
        return Gauge.builder("coordination.operation." + meter, executor, it -> count.applyAsInt(it.counts()))
                .description(description)
                .tag(OperationTags.EXECUTOR, name);
    }
}
