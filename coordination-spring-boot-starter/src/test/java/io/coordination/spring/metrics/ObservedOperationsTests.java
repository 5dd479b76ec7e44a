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
class ObservedOperationsTests {

    private final ObservationRegistry observations = ObservationRegistry.create();
    private final Recording recording = new Recording();
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final OperationMeters meters = new OperationMeters("box");
    private @Nullable AtomicOperationExecutor made;

    @AfterEach
    void close() {
        if (made != null) {
            made.close();
        }
    }

    @Test
    void anOperationIsObservedAroundItsBody() throws Exception {
        AtomicReference<@Nullable Observation> inside = new AtomicReference<>();

        operations()
                .execute(Operation.of("ship", context -> {
                            inside.set(observations.getCurrentObservation());
                            return "shipped";
                        })
                        .withId("order-7")
                        .withPriority(Priority.HIGH));

        OperationObservationContext context = recording.only();
        Observation seen = inside.get();
        assertThat(seen).isNotNull();
        assertThat(seen.getContext()).isSameAs(context);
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
    void theOneThatGaveAnOperationIsItsParentOnAnotherThread() {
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

        assertThat(recording.only().getParentObservation()).isSameAs(request);
    }

    @Test
    void anOperationWithinAnotherIsItsChild() throws Exception {
        operations().execute(Operation.of("outer", context -> context.execute(ship())));

        await().until(() -> recording.stopped.size() == 2);
        assertThat(recording.stopped)
                .extracting(OperationObservationContext::operation)
                .containsExactly("ship", "outer");
        Observation parent = (Observation) recording.stopped.get(0).getParentObservation();
        assertThat(parent).isNotNull();
        assertThat(parent.getContext()).isSameAs(recording.stopped.get(1));
    }

    @Test
    void attemptsAndRollbackRunInOneObservation() {
        List<@Nullable Observation> inside = new CopyOnWriteArrayList<>();
        Operation<String> failing = Operation.<String>of("ship", context -> {
                    inside.add(observations.getCurrentObservation());
                    throw new IllegalStateException("no truck");
                })
                .withOptions(options -> options.withRetries(1, Duration.ZERO))
                .withRollback(context -> inside.add(observations.getCurrentObservation()));

        assertThatThrownBy(() -> operations().execute(failing)).hasMessage("no truck");

        OperationObservationContext context = recording.only();
        assertThat(inside).hasSize(3).allSatisfy(each -> {
            assertThat(each).isNotNull();
            assertThat(each.getContext()).isSameAs(context);
        });
        assertThat(context.getError()).hasMessage("no truck");
        assertThat(context.getLowCardinalityKeyValue("outcome")).isEqualTo(KeyValue.of("outcome", "failed"));
    }

    @Test
    void whatIsUndoneAfterItsEndIsUndoneInTheObservationOfTheOuterOne() {
        AtomicReference<@Nullable Observation> undoing = new AtomicReference<>();
        Operation<String> inner = ship().withRollback(context -> undoing.set(observations.getCurrentObservation()));
        Operation<String> outer = Operation.of("outer", context -> {
            context.execute(inner);
            throw new IllegalStateException("no truck");
        });

        assertThatThrownBy(() -> operations().execute(outer)).hasMessage("no truck");

        Observation seen = undoing.get();
        assertThat(seen).isNotNull();
        assertThat(seen.getContext())
                .isInstanceOfSatisfying(
                        OperationObservationContext.class,
                        context -> assertThat(context.operation()).isEqualTo("outer"));
    }

    @Test
    void aConventionOfTheApplicationNamesAndTags() throws Exception {
        OperationObservationConvention own = new DefaultOperationObservationConvention() {
            @Override
            public String getName() {
                return "work";
            }

            @Override
            public KeyValues getLowCardinalityKeyValues(OperationObservationContext context) {
                return super.getLowCardinalityKeyValues(context).and("region", "eu");
            }
        };

        operations(own).execute(ship());

        assertThat(recording.only().getName()).isEqualTo("work");
        assertThat(recording.only().getLowCardinalityKeyValue("region")).isEqualTo(KeyValue.of("region", "eu"));
    }

    @Test
    void whereAMeterHandlerTimesTheObservationNothingIsCountedTwice() throws Exception {
        observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(registry));
        meters.bindTo(registry);

        operations().execute(ship());

        await().untilAsserted(() -> assertThat(timed()).isEqualTo(1));
        assertThat(recording.only().operation()).isEqualTo("ship");
        assertThat(timed()).isEqualTo(1);
        assertThat(registry.get("coordination.operation.active")
                        .tags("executor", "box", "name", "ship", "priority", "medium")
                        .longTaskTimer()
                        .activeTasks())
                .isZero();
    }

    @Test
    void whereNoMeterHandlerTimesTheObservationTheTimerIsThereAllTheSame() throws Exception {
        meters.bindTo(registry);

        operations().execute(ship());

        await().untilAsserted(() -> assertThat(timed()).isEqualTo(1));
    }

    @Test
    void whatIsNotToBeObservedIsTimedAllTheSame() throws Exception {
        observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(registry));
        observations.observationConfig().observationPredicate((name, context) -> !name.startsWith("coordination"));
        meters.bindTo(registry);

        operations().execute(ship());

        await().untilAsserted(() -> assertThat(timed()).isEqualTo(1));
        assertThat(recording.stopped).isEmpty();
    }

    @Test
    void whatNeverBeganIsNotObserved() throws Exception {
        AtomicOperationExecutor operations = operations();
        CountDownLatch go = new CountDownLatch(1);
        operations.submit(Operation.of("first", context -> go.await(30, TimeUnit.SECONDS)));
        OperationHandle<String> queued = operations.submit(ship());

        queued.cancel("not needed");
        queued.settled().join();
        go.countDown();

        assertThat(recording.only().operation()).isEqualTo("first");
        assertThat(recording.started).isEqualTo(recording.stopped);
    }

    private static Operation<String> ship() {
        return Operation.of("ship", context -> "shipped");
    }

    private long timed() {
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
        observations.observationConfig().observationHandler(recording);
        AtomicOperationExecutor operations = new OperationExecutorBuilder()
                .observer(meters)
                .surroundings(new ObservedOperations(
                        "box", OperationOptions.defaults(), () -> observations, convention, meters))
                .build();
        made = operations;
        return operations;
    }

    private static final class Recording implements ObservationHandler<OperationObservationContext> {

        final List<OperationObservationContext> started = new CopyOnWriteArrayList<>();
        final List<OperationObservationContext> stopped = new CopyOnWriteArrayList<>();

        OperationObservationContext only() {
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
