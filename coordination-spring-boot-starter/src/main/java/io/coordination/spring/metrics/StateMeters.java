package io.coordination.spring.metrics;

import io.coordination.spring.internal.context.LimitedNames;
import io.coordination.spring.internal.monitoring.ReportText;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateObserver;
import io.coordination.state.TransitionRecord;
import io.coordination.state.TransitionStatus;
import io.micrometer.common.KeyValues;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The meters for state managers. Each request is also observed, from the start of its processing to its completion. */
public final class StateMeters implements StateObserver {

    static final String TIMER = "coordination.state.transition";

    private static final String PREFIX = "coordination.state.";
    private static final String NONE = "none";

    private final LimitedNames machines = new LimitedNames("state definition");
    private final Supplier<ObservationRegistry> observations;
    private volatile @Nullable MeterRegistry registry;

    /**
     * Creates the meters.
     *
     * @param observations called for each request; supplies a no-op registry if requests are only timed
     */
    public StateMeters(Supplier<ObservationRegistry> observations) {
        this.observations = observations;
    }

    /** Binds the meters to a registry. Earlier requests are not counted. */
    public void bindTo(MeterRegistry target) {
        registry = target;
    }

    /** Registers the gauges of one state manager. */
    public void show(AtomicStateManager<?, ?> manager, MeterRegistry target) {
        Meters meters = new Meters(target, PREFIX).with("name", manager.name());
        for (Object state : manager.definition().states()) {
            meters.with("state", String.valueOf(state))
                    .gauge(
                            "current",
                            "1 for the current state, otherwise 0",
                            manager,
                            source -> source.state().equals(state) ? 1 : 0);
        }
        meters.gauge("queued", "Requests waiting for their turn", manager, AtomicStateManager::waiting);
    }

    /**
     * Holds the observation scope. A request runs on a single thread from the start of its processing to its
     * completion.
     */
    private static final class Context extends Observation.Context {

        private Observation.@Nullable Scope scope;
    }

    @Override
    public void began(AtomicStateManager<?, ?> manager) {
        ObservationRegistry current = observations.get();
        if (!current.isNoop()) {
            Context context = new Context();
            Observation observation = Observation.createNotStarted(TIMER, () -> context, current)
                    .contextualName("state of "
                            + machines.toTagValue(manager.definition().name()))
                    .start();
            context.scope = observation.openScope();
        }
    }

    @Override
    public void ended(AtomicStateManager<?, ?> manager, TransitionRecord<?> transition) {
        Tags tags = tags(manager, transition);
        Observation observation = observations.get().getCurrentObservation();
        boolean isAlreadyTimed = false;
        if (observation != null && observation.getContext() instanceof Context context && context.scope != null) {
            context.scope.close();
            observation.lowCardinalityKeyValues(KeyValues.of(tags, tag -> tag.getKey(), tag -> tag.getValue()));
            isAlreadyTimed = context.containsKey(Timer.Sample.class);
            observation.stop();
        }
        MeterRegistry boundRegistry = registry;
        if (boundRegistry != null && !isAlreadyTimed) {
            Timer.builder(TIMER)
                    .description("State transition requests")
                    .tags(tags)
                    .register(boundRegistry)
                    .record(transition.took());
        }
    }

    private Tags tags(AtomicStateManager<?, ?> manager, TransitionRecord<?> transition) {
        // Rejected requests may carry arbitrary names, which would flood the registry
        boolean isKnown = transition.status() != TransitionStatus.NOT_PERMITTED;
        return Tags.of(
                "machine", machines.toTagValue(manager.definition().name()),
                "from", String.valueOf(transition.from()),
                "to", isKnown && transition.to() != null ? transition.to().toString() : NONE,
                "event", isKnown && transition.event() != null ? transition.event() : NONE,
                "outcome", ReportText.of(transition.status()));
    }

    @Override
    public void listenerFailed(AtomicStateManager<?, ?> manager, Throwable failure) {
        MeterRegistry boundRegistry = registry;
        if (boundRegistry != null) {
            new Meters(boundRegistry, PREFIX)
                    .with("machine", machines.toTagValue(manager.definition().name()))
                    .counter("listener.errors", "Listener failures")
                    .increment();
        }
    }
}
