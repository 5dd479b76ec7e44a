package io.coordination.spring.metrics;

import io.coordination.operation.BodyOutcome;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.OperationReport;
import io.coordination.operation.OperationSurroundings;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Observes each operation from the time it gets an execution slot until it ends. The parent is the observation in which
 * the operation was submitted. The body and the rollback run inside the new observation. Without an observation
 * registry, the operation is still timed.
 */
public final class ObservedOperations implements OperationSurroundings {

    private static final OperationObservationConvention DEFAULT_CONVENTION =
            new DefaultOperationObservationConvention();
    private static final Observation.Context EMPTY_CONTEXT = new Observation.Context();

    private final String executorName;
    private final OperationOptions defaults;
    private final Supplier<ObservationRegistry> registrySupplier;
    private final @Nullable OperationObservationConvention convention;
    private final TurnTimes times;
    private final Surrounding timedSurrounding = new TimedSurrounding();

    /**
     * Creates an instance for one executor.
     *
     * @param registrySupplier queried for each operation; supplies a no-op registry if operations are only timed
     * @param convention null to use the registry's convention or the default
     * @param times records the duration of an operation unless an observation handler does
     */
    public ObservedOperations(
            String executorName,
            OperationOptions defaults,
            Supplier<ObservationRegistry> registrySupplier,
            @Nullable OperationObservationConvention convention,
            TurnTimes times) {
        this.executorName = executorName;
        this.defaults = defaults;
        this.registrySupplier = registrySupplier;
        this.convention = convention;
        this.times = times;
    }

    @Override
    public Surrounding of(String id, Operation<?> operation) {
        ObservationRegistry current = registrySupplier.get();
        return current.isNoop() ? timedSurrounding : new ObservedSurrounding(current, id, operation);
    }

    private final class TimedSurrounding implements Surrounding {

        @Override
        public Scope enter() {
            return Scope.NONE;
        }

        @Override
        public void ended(OperationReport report) {
            if (report.body() != BodyOutcome.NOT_STARTED) {
                times.over(report, EMPTY_CONTEXT);
            }
        }
    }

    /** Manages the observation of one operation. Must not be used by several threads concurrently. */
    private final class ObservedSurrounding implements Surrounding {

        private final ObservationRegistry observations;
        private final String id;
        private final Operation<?> operation;
        private final @Nullable Observation parent;
        private volatile @Nullable ActiveObservation activeObservation;
        private volatile boolean hasEnded;

        ObservedSurrounding(ObservationRegistry observations, String id, Operation<?> operation) {
            this.observations = observations;
            this.id = id;
            this.operation = operation;
            this.parent = observations.getCurrentObservation();
        }

        @Override
        public Scope enter() {
            if (hasEnded) {
                // The operation is being rolled back as part of its enclosing operation
                return parent == null ? Scope.NONE : openScope(parent);
            }
            ActiveObservation started = activeObservation;
            if (started == null) {
                started = startObservation();
                activeObservation = started;
            }
            return openScope(started.observation());
        }

        @Override
        public void ended(OperationReport report) {
            hasEnded = true;
            ActiveObservation started = activeObservation;
            if (started != null) {
                started.end(report);
            }
            if (report.body() != BodyOutcome.NOT_STARTED) {
                times.over(report, started == null ? EMPTY_CONTEXT : started.context());
            }
        }

        private ActiveObservation startObservation() {
            OperationObservationContext context = new OperationObservationContext(
                    executorName,
                    id,
                    operation.name(),
                    times.tagged(operation.name()),
                    operation.options(defaults).priority());
            Observation observation =
                    Observation.createNotStarted(convention, DEFAULT_CONVENTION, () -> context, observations);
            if (parent != null) {
                observation.parentObservation(parent);
            }
            return new ActiveObservation(observation.start(), context);
        }

        private Scope openScope(Observation observation) {
            if (observation.isNoop()) {
                return Scope.NONE;
            }
            Observation.Scope scope = observation.openScope();
            return scope::close;
        }
    }

    private record ActiveObservation(Observation observation, OperationObservationContext context) {

        void end(OperationReport report) {
            context.report(report);
            Throwable failure = report.failure();
            if (failure != null) {
                observation.error(failure);
            }
            observation.stop();
        }
    }
}
