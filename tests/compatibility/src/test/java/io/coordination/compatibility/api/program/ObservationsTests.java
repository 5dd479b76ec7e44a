package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.election.ElectionOutcome;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.OperationReport;
import io.coordination.spring.method.LockNameListener;
import io.coordination.spring.metrics.DefaultOperationObservationConvention;
import io.coordination.spring.metrics.ElectionMeters;
import io.coordination.spring.metrics.LockMeters;
import io.coordination.spring.metrics.MessageGauges;
import io.coordination.spring.metrics.MessageMeters;
import io.coordination.spring.metrics.ObservedOperations;
import io.coordination.spring.metrics.OperationGauges;
import io.coordination.spring.metrics.OperationMeters;
import io.coordination.spring.metrics.OperationObservationContext;
import io.coordination.spring.metrics.OperationObservationConvention;
import io.coordination.spring.metrics.StateMeters;
import io.coordination.spring.metrics.TurnTimes;
import io.coordination.spring.surroundings.LayeredSurroundings;
import io.coordination.spring.surroundings.LogKeys;
import io.coordination.spring.surroundings.PropagatedContext;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.micrometer.common.KeyValues;
import io.micrometer.context.ContextSnapshotFactory;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Tests the metrics API, as used by an application that binds meters and observations itself. {@code TurnTimes} records
 * the durations of operations.
 */
@BoxOffice.Open
class ObservationsTests {

    private final MeterRegistry meters = new SimpleMeterRegistry();

    @Test
    void allFeaturesHaveMeters(
            @Autowired InstanceCoordinator coordinator,
            @Autowired CrossInstanceSynchronizer messages,
            @Autowired AtomicOperationExecutor operations)
            throws InterruptedException {
        LockMeters lockMeters = new LockMeters();
        LockNameListener lockNameListener = lockMeters;
        lockNameListener.lockNamed("seat");
        lockMeters.bindTo(meters);
        try (DistributedLockManager locks =
                new LockManagerBuilder().observer(lockMeters).build()) {
            locks.acquire(Resource.named("seat")).close();
        }
        ElectionMeters electionMeters = new ElectionMeters();
        electionMeters.bindTo(meters, coordinator);
        electionMeters.ended("expiry", ElectionOutcome.ELECTED, Duration.ofSeconds(1));
        new MessageGauges(messages, List.of()).bindTo(meters);
        new MessageMeters().bindTo(meters);
        new OperationGauges("purchases", operations).bindTo(meters);
        new OperationMeters("purchases").bindTo(meters);
        StateMeters stateMeters = new StateMeters(() -> ObservationRegistry.NOOP);
        stateMeters.bindTo(meters);
        try (StateManagers states =
                StateManagers.builder().observer(stateMeters).build()) {
            AtomicStateManager<String, String> door = states.start(StateDefinition.<String, String>named("door")
                    .initial("closed")
                    .ends("open")
                    .transition("closed", "open")
                    .build());
            stateMeters.show(door, meters);
            door.transitionTo("open");
        }
        assertThat(meters.getMeters())
                .extracting(Meter::getId)
                .extracting(Meter.Id::getName)
                .anyMatch(name -> name.startsWith("coordination.lock"))
                .anyMatch(name -> name.startsWith("coordination.election"))
                .anyMatch(name -> name.startsWith("coordination.messages"))
                .anyMatch(name -> name.startsWith("coordination.operation"))
                .anyMatch(name -> name.startsWith("coordination.state"));
    }

    /** Adds a tag for the shop to each observation. */
    private static final class ShopConvention extends DefaultOperationObservationConvention {

        @Override
        public KeyValues getLowCardinalityKeyValues(OperationObservationContext context) {
            return super.getLowCardinalityKeyValues(context).and("shop", "tickets");
        }
    }

    private static final class RecordingTurnTimes implements TurnTimes {

        private final List<String> log = new CopyOnWriteArrayList<>();

        @Override
        public String tagged(String name) {
            return TurnTimes.NONE.tagged(name);
        }

        @Override
        public void over(OperationReport report, Observation.ContextView observed) {
            log.add(report.name());
        }
    }

    @Test
    void operationsAreObserved() throws Exception {
        List<String> observed = new CopyOnWriteArrayList<>();
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(new ObservationHandler<OperationObservationContext>() {

            @Override
            public boolean supportsContext(Observation.Context context) {
                return context instanceof OperationObservationContext;
            }

            @Override
            public void onStop(OperationObservationContext context) {
                observed.add(context.executor() + " " + context.operation() + " " + context.tagged() + " "
                        + context.id() + " " + context.priority() + " "
                        + context.report().outcome() + " "
                        + context.getLowCardinalityKeyValue("shop").getValue());
            }
        });
        OperationObservationConvention convention = new ShopConvention();
        RecordingTurnTimes times = new RecordingTurnTimes();
        LayeredSurroundings surroundings = new LayeredSurroundings(List.of(
                new ObservedOperations("purchases", OperationOptions.defaults(), () -> registry, convention, times),
                new LogKeys(),
                new PropagatedContext(ContextSnapshotFactory.builder().build())));
        try (AtomicOperationExecutor operations =
                new OperationExecutorBuilder().surroundings(surroundings).build()) {
            var sale = operations.submit(Operation.of("sell", context -> MDC.get(LogKeys.NAME) + MDC.get(LogKeys.ID))
                    .withId("17"));
            assertThat(sale.await()).isEqualTo("sell17");
            sale.settled().get();
        }
        await().untilAsserted(
                        () -> assertThat(observed).containsExactly("purchases sell sell 17 MEDIUM SUCCEEDED tickets"));
        await().untilAsserted(() -> assertThat(times.log).containsExactly("sell"));
        assertThat(new OperationObservationContext(
                                "purchases",
                                "17",
                                "sell",
                                "sell",
                                OperationOptions.defaults().priority())
                        .report())
                .isNull();
    }
}
