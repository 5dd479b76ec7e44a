package io.coordination.spring.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationHandle;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.Priority;
import io.micrometer.common.KeyValue;
import io.micrometer.common.KeyValues;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@SuppressWarnings("deprecation") // scripts/matrix runs it on versions of Micrometer whose handler has no builder
class ObservedOperationsTests {

    private final ObservationRegistry observations = ObservationRegistry.create();
    private final RecordingHandler recordingHandler = new RecordingHandler();
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final OperationMeters meters = new OperationMeters("box");
    private @Nullable AtomicOperationExecutor executor;

    @AfterEach
    void close() {
        if (executor != null) {
            executor.close();
        }
    }

    @Test
    void observationSurroundsOperationBody() throws Exception {
        AtomicReference<@Nullable Observation> current = new AtomicReference<>();

        operations()
                .execute(Operation.of("ship", context -> {
                            current.set(observations.getCurrentObservation());
                            return "shipped";
                        })
                        .withId("order-7")
                        .withPriority(Priority.HIGH));

        OperationObservationContext context = recordingHandler.awaitSingleStopped();
        Observation observation = current.get();
        assertThat(observation).isNotNull();
        assertThat(observation.getContext()).isSameAs(context);
        assertThat(observations.getCurrentObservation()).isNull();
        assertThat(context.getName()).isEqualTo("coordination.operation");
        assertThat(context.getContextualName()).isEqualTo("operation ship");
        assertThat(context.getLowCardinalityKeyValues())
                .containsExactlyInAnyOrder(
                        KeyValue.of("executor", "box"),
                        KeyValue.of("name", "ship"),
                        KeyValue.of("priority", "high"),
                        KeyValue.of("outcome", "success"));
        assertThat(context.getHighCardinalityKeyValues()).containsExactly(KeyValue.of("operation.id", "order-7"));
        assertThat(context.getError()).isNull();
    }

    @Test
    void submitterObservationIsParentAcrossThreads() {
        // Create the executor first, because a registry without a handler starts only no-op observations
        AtomicOperationExecutor operations = operations();
        Observation request = Observation.start("request", observations);
        try (Observation.Scope scope = request.openScope()) {
            assertThat(scope).isNotNull();
            operations
                    .submit(Operation.of("ship", context -> "shipped"))
                    .result()
                    .join();
        }
        request.stop();

        assertThat(recordingHandler.awaitSingleStopped().getParentObservation()).isSameAs(request);
    }

    @Test
    void nestedOperationIsObservedAsChild() throws Exception {
        operations().execute(Operation.of("outer", context -> context.execute(shipOperation())));

        await().until(() -> recordingHandler.stopped.size() == 2);
        assertThat(recordingHandler.stopped)
                .extracting(OperationObservationContext::operation)
                .containsExactly("ship", "outer");
        Observation parent = (Observation) recordingHandler.stopped.get(0).getParentObservation();
        assertThat(parent).isNotNull();
        assertThat(parent.getContext()).isSameAs(recordingHandler.stopped.get(1));
    }

    @Test
    void attemptsAndRollbackRunInOneObservation() {
        List<@Nullable Observation> current = new CopyOnWriteArrayList<>();
        Operation<String> failing = Operation.<String>of("ship", context -> {
                    current.add(observations.getCurrentObservation());
                    throw new IllegalStateException("shipping failed");
                })
                .withOptions(options -> options.withRetries(1, Duration.ZERO))
                .withRollback(context -> current.add(observations.getCurrentObservation()));

        assertThatThrownBy(() -> operations().execute(failing)).hasMessage("shipping failed");

        OperationObservationContext context = recordingHandler.awaitSingleStopped();
        assertThat(current).hasSize(3).allSatisfy(actual -> {
            assertThat(actual).isNotNull();
            assertThat(actual.getContext()).isSameAs(context);
        });
        assertThat(context.getError()).hasMessage("shipping failed");
        assertThat(context.getLowCardinalityKeyValue("outcome")).isEqualTo(KeyValue.of("outcome", "failed"));
    }

    @Test
    void nestedRollbackRunsInOuterObservation() {
        AtomicReference<@Nullable Observation> duringRollback = new AtomicReference<>();
        Operation<String> inner =
                shipOperation().withRollback(context -> duringRollback.set(observations.getCurrentObservation()));
        Operation<String> outer = Operation.of("outer", context -> {
            context.execute(inner);
            throw new IllegalStateException("shipping failed");
        });

        assertThatThrownBy(() -> operations().execute(outer)).hasMessage("shipping failed");

        Observation observation = duringRollback.get();
        assertThat(observation).isNotNull();
        assertThat(observation.getContext())
                .isInstanceOfSatisfying(
                        OperationObservationContext.class,
                        context -> assertThat(context.operation()).isEqualTo("outer"));
    }

    @Test
    void customConventionSetsNameAndTags() throws Exception {
        OperationObservationConvention custom = new DefaultOperationObservationConvention() {
            @Override
            public String getName() {
                return "work";
            }

            @Override
            public KeyValues getLowCardinalityKeyValues(OperationObservationContext context) {
                return super.getLowCardinalityKeyValues(context).and("region", "eu");
            }
        };

        operations(custom).execute(shipOperation());

        assertThat(recordingHandler.awaitSingleStopped().getName()).isEqualTo("work");
        assertThat(recordingHandler.awaitSingleStopped().getLowCardinalityKeyValue("region"))
                .isEqualTo(KeyValue.of("region", "eu"));
    }

    @Test
    void operationIsTimedOnceWithMeterHandler() throws Exception {
        observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(registry));
        meters.bindTo(registry);

        operations().execute(shipOperation());

        await().untilAsserted(() -> assertThat(timerCount()).isEqualTo(1));
        assertThat(recordingHandler.awaitSingleStopped().operation()).isEqualTo("ship");
        assertThat(timerCount()).isEqualTo(1);
        assertThat(registry.get("coordination.operation.active")
                        .tags("executor", "box", "name", "ship", "priority", "medium")
                        .longTaskTimer()
                        .activeTasks())
                .isZero();
    }

    @Test
    void operationIsTimedWithoutMeterHandler() throws Exception {
        meters.bindTo(registry);

        operations().execute(shipOperation());

        await().untilAsserted(() -> assertThat(timerCount()).isEqualTo(1));
    }

    @Test
    void operationExcludedFromObservationIsStillTimed() throws Exception {
        observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(registry));
        observations.observationConfig().observationPredicate((name, context) -> !name.startsWith("coordination"));
        meters.bindTo(registry);

        operations().execute(shipOperation());

        await().untilAsserted(() -> assertThat(timerCount()).isEqualTo(1));
        assertThat(recordingHandler.stopped).isEmpty();
    }

    @Test
    void unstartedOperationIsNotObserved() throws Exception {
        AtomicOperationExecutor operations = operations();
        CountDownLatch release = new CountDownLatch(1);
        operations.submit(Operation.of("first", context -> release.await(30, TimeUnit.SECONDS)));
        OperationHandle<String> queued = operations.submit(shipOperation());

        queued.cancel("not needed");
        queued.settled().join();
        release.countDown();

        assertThat(recordingHandler.awaitSingleStopped().operation()).isEqualTo("first");
        assertThat(recordingHandler.started).isEqualTo(recordingHandler.stopped);
    }

    private static Operation<String> shipOperation() {
        return Operation.of("ship", context -> "shipped");
    }

    private long timerCount() {
        return registry
                .find("coordination.operation")
                .tags("executor", "box", "name", "ship", "priority", "medium", "outcome", "success", "error", "none")
                .timers()
                .stream()
                .mapToLong(Timer::count)
                .sum();
    }

    private AtomicOperationExecutor operations() {
        return operations(null);
    }

    private AtomicOperationExecutor operations(@Nullable OperationObservationConvention convention) {
        observations.observationConfig().observationHandler(recordingHandler);
        AtomicOperationExecutor operations = new OperationExecutorBuilder()
                .concurrency(1)
                .observer(meters)
                .surroundings(new ObservedOperations(
                        "box", OperationOptions.defaults(), () -> observations, convention, meters))
                .build();
        executor = operations;
        return operations;
    }

    private static final class RecordingHandler implements ObservationHandler<OperationObservationContext> {

        final List<OperationObservationContext> started = new CopyOnWriteArrayList<>();
        final List<OperationObservationContext> stopped = new CopyOnWriteArrayList<>();

        OperationObservationContext awaitSingleStopped() {
            await().until(() -> !stopped.isEmpty());
            assertThat(stopped).hasSize(1);
            return stopped.get(0);
        }

        @Override
        public void onStart(OperationObservationContext context) {
            started.add(context);
        }

        @Override
        public void onStop(OperationObservationContext context) {
            stopped.add(context);
        }

        @Override
        public boolean supportsContext(Observation.Context context) {
            return context instanceof OperationObservationContext;
        }
    }
}
