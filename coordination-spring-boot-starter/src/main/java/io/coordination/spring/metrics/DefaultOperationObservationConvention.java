package io.coordination.spring.metrics;

import io.coordination.operation.OperationReport;
import io.micrometer.common.KeyValues;

/**
 * Names the observation {@code coordination.operation}, and its span {@code operation} followed by the operation name.
 * The tags are {@code executor}, {@code name}, {@code priority} and, on completion, {@code outcome}.
 * {@code operation.id} is added only to the span.
 */
public class DefaultOperationObservationConvention implements OperationObservationConvention {

    @Override
    public String getName() {
        return OperationTags.TIMER;
    }

    @Override
    public String getContextualName(OperationObservationContext context) {
        return "operation " + context.tagged();
    }

    @Override
    public KeyValues getLowCardinalityKeyValues(OperationObservationContext context) {
        OperationReport report = context.report();
        if (report != null) {
            // The other tags were added at the start
            return KeyValues.of(OperationTags.OUTCOME, OperationTags.of(report.outcome()));
        }
        return KeyValues.of(
                OperationTags.EXECUTOR, context.executor(),
                OperationTags.NAME, context.tagged(),
                OperationTags.PRIORITY, OperationTags.of(context.priority()));
    }

    @Override
    public KeyValues getHighCardinalityKeyValues(OperationObservationContext context) {
        return context.report() == null ? KeyValues.of("operation.id", context.id()) : KeyValues.empty();
    }
}
