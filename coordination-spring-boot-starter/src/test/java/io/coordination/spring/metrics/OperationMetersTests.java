package io.coordination.spring.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.BodyOutcome;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationHandle;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.OperationOutcome;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.OperationReport;
import io.coordination.operation.Priority;
import io.coordination.operation.RollbackReport;
import io.coordination.spring.internal.context.LimitedNames;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class OperationMetersTests {

    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final OperationMeters meters = new OperationMeters("box");
    private final AtomicOperationExecutor operations = new OperationExecutorBuilder()
            .concurrency(1)
            .name("box")
            .queueCapacity(2)
            .reservedForCritical(0)
            .observer(meters)
            .surroundings(new ObservedOperations(
                    "box", OperationOptions.defaults(), () -> ObservationRegistry.NOOP, null, meters))
            .build();
    private final CountDownLatch release = new CountDownLatch(1);

    @BeforeEach
    void bind() {
        meters.bindTo(registry);
        new OperationGauges("box", operations).bindTo(registry);
    }

    @AfterEach
    void close() {
        release.countDown();
        operations.close();
    }

    @Test
    void countersStartAtZero() {
        for (String reason : new String[] {"queue_full", "duplicate", "cycle", "unknown_dependency", "shutdown"}) {
            assertThat(counter("rejected", "reason", reason)).isZero();
        }
        for (String outcome : new String[] {"skipped", "expired", "cancelled", "evicted", "failed", "timeout"}) {
            assertThat(counter("unstarted", "outcome", outcome)).isZero();
        }
        assertThat(registry.get("coordination.operation.stalled").counter().count())
                .isZero();
        for (String priority : new String[] {"critical", "high", "medium", "low"}) {
            assertThat(waitCount(priority)).isZero();
            assertThat(gauge("queued", "priority", priority)).isZero();
        }
        for (String gauge : new String[] {"waiting", "running", "abandoned"}) {
            assertThat(gauge(gauge)).isZero();
        }
        assertThat(gauge("queue.remaining")).isEqualTo(2);
    }

    @Test
    void successfulOperationIsTimedByNameAndPriority() throws Exception {
        operations.execute(shipOperation());
        operations.execute(shipOperation().withPriority(Priority.HIGH));
        operations.execute(shipOperation().withPriority(Priority.HIGH));

        await().untilAsserted(() -> {
            assertThat(timerCount("medium", "success", "none")).isEqualTo(1);
            assertThat(timerCount("high", "success", "none")).isEqualTo(2);
            assertThat(waitCount("high")).isEqualTo(2);
        });
    }

    @Test
    void failedOperationAndItsRollbackAreTimed() {
        Operation<String> failing = Operation.<String>of("ship", context -> {
                    throw new IllegalStateException();
                })
                .withRollback(context -> {});

        assertThatThrownBy(() -> operations.execute(failing)).isInstanceOf(IllegalStateException.class);

        await().untilAsserted(() -> {
            assertThat(timerCount("medium", "failed", "IllegalStateException")).isEqualTo(1);
            assertThat(rollbackCount("success")).isEqualTo(1);
        });
    }

    @Test
    void failedRollbackIsCountedSeparately() {
        Operation<String> failing = Operation.<String>of("ship", context -> {
                    throw new IllegalStateException();
                })
                .withOptions(options -> options.withRollbackAttempts(1))
                .withRollback(context -> {
                    throw new IllegalStateException("stuck");
                });

        assertThatThrownBy(() -> operations.execute(failing)).isInstanceOf(IllegalStateException.class);

        await().untilAsserted(() -> assertThat(rollbackCount("failed")).isEqualTo(1));
    }

    @Test
    void gaugesReportRunningAndWaitingOperations() throws Exception {
        OperationHandle<String> running = operations.submit(blockingOperation("first"));
        await().until(() -> gauge("running") == 1);
        OperationHandle<String> queued = operations.submit(shipOperation().withPriority(Priority.LOW));
        OperationHandle<String> dependent = operations.submit(shipOperation().dependsOn(running.id()));

        assertThat(gauge("queued", "priority", "low")).isEqualTo(1);
        assertThat(gauge("waiting")).isEqualTo(1);
        assertThat(gauge("queue.remaining")).isZero();
        assertThatThrownBy(() -> operations.submit(shipOperation())).isInstanceOf(OperationRejectedException.class);
        assertThat(counter("rejected", "reason", "queue_full")).isEqualTo(1);
        queued.cancel("not needed");
        queued.settled().join();
        await().untilAsserted(() ->
                assertThat(counter("unstarted", "outcome", "cancelled")).isEqualTo(1));
        release.countDown();
        dependent.settled().join();
        assertThat(gauge("running")).isZero();
    }

    @Test
    void nestedOperationRecordsNoWaitTime() throws Exception {
        operations.execute(Operation.of("outer", context -> context.execute(shipOperation())));

        await().untilAsserted(() ->
                assertThat(timerCount("medium", "success", "none")).isEqualTo(1));
        await().untilAsserted(() -> assertThat(waitCount("medium")).isEqualTo(1));
    }

    @Test
    void recordedTimeIncludesRollbacks() {
        RollbackReport rollback =
                new RollbackReport("1", "ship", 1, Duration.ofSeconds(3), false, null, null, false, null);
        meters.over(
                report("ship", OperationOutcome.FAILED, BodyOutcome.FAILED, new IllegalStateException(), rollback),
                new OperationObservationContext("box", "1", "ship", "ship", Priority.MEDIUM));

        assertThat(timer("medium", "failed", "IllegalStateException").totalTime(TimeUnit.SECONDS))
                .isEqualTo(5);
    }

    @Test
    void metersAreNotTaggedWithIdsOrKeys() throws Exception {
        operations.execute(shipOperation().withId("id-1").withKey("key-1"));

        await().until(() -> waitCount("medium") == 1);
        assertThat(registry.getMeters())
                .flatExtracting(meter -> meter.getId().getTags())
                .extracting(Tag::getValue)
                .isNotEmpty()
                .doesNotContain("id-1", "key-1");
    }

    @Test
    void meterAlwaysHasSameTagKeys() {
        meters.over(
                report("ship", OperationOutcome.SUCCEEDED, BodyOutcome.SUCCEEDED, null),
                new OperationObservationContext("box", "1", "ship", "ship", Priority.MEDIUM));
        meters.over(
                report("pack", OperationOutcome.TIMED_OUT, BodyOutcome.FAILED, new IllegalStateException()),
                new OperationObservationContext("box", "2", "pack", "pack", Priority.MEDIUM));

        registry.getMeters().stream()
                .collect(Collectors.groupingBy(meter -> meter.getId().getName(), Collectors.toList()))
                .forEach((name, sameNameMeters) -> assertThat(sameNameMeters.stream()
                                .map(OperationMetersTests::tagKeys)
                                .distinct())
                        .as(name)
                        .hasSize(1));
    }

    @Test
    void excessNamesShareOneTag() {
        for (int i = 0; i < LimitedNames.MAX_NAMES + 5; i++) {
            meters.over(
                    report("name-" + i, OperationOutcome.SUCCEEDED, BodyOutcome.SUCCEEDED, null),
                    new OperationObservationContext("box", "1", "ship", "ship", Priority.MEDIUM));
        }

        assertThat(registry.get("coordination.operation")
                        .tag("name", "(other)")
                        .timer()
                        .count())
                .isEqualTo(5);
        assertThat(meters.tagged("another")).isEqualTo("(other)");
        assertThat(meters.tagged("name-7")).isEqualTo("name-7");
    }

    @Test
    void secondRegistryIsRejected() {
        assertThatThrownBy(() -> meters.bindTo(new SimpleMeterRegistry()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("operation meters")
                .hasMessageContaining("composite");
    }

    private static Operation<String> shipOperation() {
        return Operation.of("ship", context -> "shipped");
    }

    private Operation<String> blockingOperation(String name) {
        return Operation.of(name, context -> {
            release.await();
            return "done";
        });
    }

    private static Set<String> tagKeys(Meter meter) {
        return meter.getId().getTags().stream().map(Tag::getKey).collect(Collectors.toSet());
    }

    private static OperationReport report(
            String name,
            OperationOutcome outcome,
            BodyOutcome body,
            @Nullable Throwable failure,
            RollbackReport... rollbacks) {
        return new OperationReport(
                "1",
                name,
                Priority.MEDIUM,
                outcome,
                body,
                1,
                Duration.ofSeconds(1),
                Duration.ofSeconds(2),
                failure,
                List.of(rollbacks),
                null,
                Instant.EPOCH);
    }

    /** Returns the count of the operation timer, or zero if it does not exist yet. */
    private long timerCount(String priority, String outcome, String error) {
        return registry
                .find("coordination.operation")
                .tags("executor", "box", "name", "ship", "priority", priority, "outcome", outcome, "error", error)
                .timers()
                .stream()
                .mapToLong(Timer::count)
                .sum();
    }

    private Timer timer(String priority, String outcome, String error) {
        return registry.get("coordination.operation")
                .tags("executor", "box", "name", "ship", "priority", priority, "outcome", outcome, "error", error)
                .timer();
    }

    /** Returns the count of the rollback timer, or zero if it does not exist yet. */
    private long rollbackCount(String outcome) {
        return registry
                .find("coordination.operation.rollback")
                .tags("executor", "box", "name", "ship", "outcome", outcome)
                .timers()
                .stream()
                .mapToLong(Timer::count)
                .sum();
    }

    private long waitCount(String priority) {
        return registry.get("coordination.operation.wait")
                .tags("executor", "box", "priority", priority)
                .timer()
                .count();
    }

    private double counter(String meter, String key, String value) {
        return registry.get("coordination.operation." + meter)
                .tags("executor", "box", key, value)
                .counter()
                .count();
    }

    private double gauge(String meter, String... tags) {
        return registry.get("coordination.operation." + meter)
                .tag("executor", "box")
                .tags(tags)
                .gauge()
                .value();
    }
}
