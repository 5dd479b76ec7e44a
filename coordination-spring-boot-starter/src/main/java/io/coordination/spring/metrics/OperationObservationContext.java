package io.coordination.spring.metrics;

import io.coordination.operation.OperationReport;
import io.coordination.operation.Priority;
import io.micrometer.observation.Observation;
import org.jspecify.annotations.Nullable;

/** The observation context of an operation. */
public final class OperationObservationContext extends Observation.Context {

    private final String executor;
    private final String id;
    private final String operation;
    private final String tagged;
    private final Priority priority;
    private volatile @Nullable OperationReport report;

    /**
     * Creates a context.
     *
     * @param tagged the operation name to use in tags; see {@link TurnTimes#tagged}
     */
    public OperationObservationContext(String executor, String id, String operation, String tagged, Priority priority) {
        this.executor = executor;
        this.id = id;
        this.operation = operation;
        this.tagged = tagged;
        this.priority = priority;
    }

    public String executor() {
        return executor;
    }

    public String id() {
        return id;
    }

    public String operation() {
        return operation;
    }

    /** {@return the operation name to use in meter tags} */
    public String tagged() {
        return tagged;
    }

    public Priority priority() {
        return priority;
    }

    /** {@return the report, or null until the operation has ended} */
    public @Nullable OperationReport report() {
        return report;
    }

    void report(OperationReport value) {
        report = value;
    }
}
