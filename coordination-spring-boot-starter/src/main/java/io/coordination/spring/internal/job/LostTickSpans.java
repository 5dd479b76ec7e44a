package io.coordination.spring.internal.job;

import io.coordination.spring.job.ScheduledCall;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationFilter;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.tracing.exporter.FinishedSpan;
import io.micrometer.tracing.exporter.SpanExportingPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;

/**
 * Keeps the span of a scheduled call from being exported if another instance has won its tick. Spring starts that span
 * before the job claims the tick, so it is marked at its end. Thread-safe.
 */
public final class LostTickSpans
        implements ObservationHandler<ScheduledTaskObservationContext>, ObservationFilter, SpanExportingPredicate {

    private static final KeyValue MARK = KeyValue.of("coordination.tick", "lost");

    private final Supplier<@Nullable ScheduledCall> currentCall;

    public LostTickSpans(Supplier<@Nullable ScheduledCall> currentCall) {
        this.currentCall = currentCall;
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
        return context instanceof ScheduledTaskObservationContext;
    }

    /** Remembers the call, because the observation of a reactive job ends on another thread. */
    @Override
    public void onStart(ScheduledTaskObservationContext context) {
        ScheduledCall call = currentCall.get();
        if (call != null) {
            context.put(ScheduledCall.class, call);
        }
    }

    @Override
    public Observation.Context map(Observation.Context context) {
        ScheduledCall call = context.get(ScheduledCall.class);
        return call != null && call.hasLostTick() ? context.addHighCardinalityKeyValue(MARK) : context;
    }

    @Override
    public boolean isExportable(FinishedSpan span) {
        return !span.getTags().containsKey(MARK.getKey());
    }
}
