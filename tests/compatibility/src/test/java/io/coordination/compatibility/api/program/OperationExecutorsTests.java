package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.BodyOutcome;
import io.coordination.operation.OnAbandoned;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationCounts;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationHandle;
import io.coordination.operation.OperationObserver;
import io.coordination.operation.OperationOptions;
import io.coordination.operation.OperationOutcome;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.OperationReport;
import io.coordination.operation.OperationState;
import io.coordination.operation.OperationStatus;
import io.coordination.operation.OperationSurroundings;
import io.coordination.operation.OperationTimeoutException;
import io.coordination.operation.Priority;
import io.coordination.operation.RollbackContext;
import io.coordination.operation.RollbackReport;
import io.coordination.operation.WhenDuplicate;
import io.coordination.operation.WhenFull;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests an executor with every setting configured, and the status that it exposes. */
class OperationExecutorsTests {

    private final List<String> log = new CopyOnWriteArrayList<>();

    /** Opens and closes a resource, such as a session, around the application's code. */
    private final class Session implements OperationSurroundings.Surrounding {

        @Override
        public OperationSurroundings.Scope enter() {
            log.add("open");
            return () -> log.add("close");
        }

        @Override
        public void ended(OperationReport report) {
            log.add("ended " + report.outcome());
        }
    }

    @Test
    void builderAcceptsEverySetting() throws Exception {
        SystemTimeSource timeSource = new SystemTimeSource();
        CountDownLatch bodyStarted = new CountDownLatch(1);
        CountDownLatch bodyMayReturn = new CountDownLatch(1);
        try (SystemScheduler scheduler = new SystemScheduler(timeSource);
                AtomicOperationExecutor operations = new OperationExecutorBuilder()
                        .name("purchases")
                        .concurrency(2)
                        .queueCapacity(10)
                        .reservedForCritical(1)
                        .whenFull(WhenFull.WAIT)
                        .offerTimeout(Duration.ofSeconds(1))
                        .agingInterval(Duration.ofSeconds(1))
                        .remember(10, Duration.ofMinutes(1))
                        .stallThreshold(Duration.ofMinutes(1))
                        .runQueuedAtShutDown(true)
                        .shutDownTimeout(Duration.ofSeconds(1))
                        .defaultOptions(OperationOptions.defaults())
                        .timeSource(timeSource)
                        .scheduler(scheduler)
                        .workers(Workers.onDemand("purchases"))
                        .callbacks(Runnable::run)
                        .surroundings((id, operation) ->
                                id.equals("17") ? new Session() : OperationSurroundings.Surrounding.NONE)
                        .observer(new RecordingObserver())
                        .build()) {
            OperationHandle<String> sale = operations.submit(Operation.of("sell", context -> {
                        bodyStarted.countDown();
                        bodyMayReturn.await();
                        return "sold";
                    })
                    .withId("17"));
            bodyStarted.await();
            OperationStatus status = operations.operations().get(0);
            assertThat(status)
                    .isEqualTo(new OperationStatus(
                            status.id(),
                            status.name(),
                            status.key(),
                            status.priority(),
                            status.state(),
                            status.submittedAt(),
                            status.waited(),
                            status.ran(),
                            status.waitsFor(),
                            status.thread()));
            assertThat(status.id() + " " + status.name() + " " + status.state()).isEqualTo("17 sell RUNNING");
            assertThat(status.waitsFor())
                    .hasSizeLessThan(OperationStatus.MOST_SHOWN)
                    .isEmpty();
            OperationCounts counts = operations.counts();
            assertThat(counts)
                    .isEqualTo(new OperationCounts(
                            counts.queued(),
                            counts.waiting(),
                            counts.running(),
                            counts.abandoned(),
                            counts.blocked(),
                            counts.remaining(),
                            counts.remembered()));
            assertThat(counts.running()).isOne();
            bodyMayReturn.countDown();
            sale.settled().get();
        }
        OperationSurroundings.Scope.NONE.close();
        await().untilAsserted(() ->
                assertThat(log).contains("started sell", "open", "close", "ended SUCCEEDED", "settled sell"));
    }

    @Test
    void optionsAreUnchanged() {
        assertThat(OperationOptions.defaults())
                .isEqualTo(new OperationOptions(
                        Priority.MEDIUM,
                        Duration.ofSeconds(30),
                        null,
                        null,
                        true,
                        Duration.ofSeconds(5),
                        OnAbandoned.HOLD,
                        0,
                        Duration.ofMillis(100),
                        Duration.ofSeconds(30),
                        3,
                        WhenDuplicate.REJECT));
        OperationOptions options = OperationOptions.defaults()
                .withPriority(Priority.CRITICAL)
                .withTimeout(OperationOptions.LONGEST)
                .withQueueTimeout(Duration.ofSeconds(1))
                .withDeadline(Duration.ofSeconds(2))
                .withInterrupt(false)
                .withCancelGrace(Duration.ofSeconds(3))
                .withOnAbandoned(OnAbandoned.RELEASE_SLOT)
                .withRetries(4, Duration.ofSeconds(5))
                .withRollbackTimeout(Duration.ofSeconds(6))
                .withRollbackAttempts(7)
                .withWhenDuplicate(WhenDuplicate.JOIN);
        assertThat(options)
                .isEqualTo(new OperationOptions(
                        options.priority(),
                        options.timeout(),
                        options.queueTimeout(),
                        options.deadline(),
                        options.interrupt(),
                        options.cancelGrace(),
                        options.onAbandoned(),
                        options.retries(),
                        options.retryBackoff(),
                        options.rollbackTimeout(),
                        options.rollbackAttempts(),
                        options.whenDuplicate()))
                .isEqualTo(new OperationOptions(
                        Priority.CRITICAL,
                        OperationOptions.LONGEST,
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(2),
                        false,
                        Duration.ofSeconds(3),
                        OnAbandoned.RELEASE_SLOT,
                        4,
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(6),
                        7,
                        WhenDuplicate.JOIN));
    }

    @Test
    void enumConstantsAreUnchanged() {
        assertThat(List.of(OnAbandoned.values())).contains(OnAbandoned.RELEASE_ALL);
        assertThat(List.of(WhenDuplicate.values())).contains(WhenDuplicate.REPLACE);
        assertThat(List.of(WhenFull.values())).contains(WhenFull.REJECT, WhenFull.EVICT_LOWEST);
        assertThat(List.of(BodyOutcome.values()))
                .contains(BodyOutcome.NOT_STARTED, BodyOutcome.SUCCEEDED, BodyOutcome.STILL_RUNNING);
        assertThat(List.of(OperationState.values()))
                .contains(
                        OperationState.WAITING,
                        OperationState.QUEUED,
                        OperationState.RUNNING,
                        OperationState.ABANDONED,
                        OperationState.ROLLING_BACK);
        assertThat(List.of(OperationOutcome.values()))
                .contains(
                        OperationOutcome.SUCCEEDED,
                        OperationOutcome.TIMED_OUT,
                        OperationOutcome.CANCELLED,
                        OperationOutcome.SKIPPED,
                        OperationOutcome.EXPIRED,
                        OperationOutcome.EVICTED);
        assertThat(List.of(OperationRejectedException.Reason.values()))
                .contains(
                        OperationRejectedException.Reason.QUEUE_FULL,
                        OperationRejectedException.Reason.CYCLE,
                        OperationRejectedException.Reason.UNKNOWN_DEPENDENCY,
                        OperationRejectedException.Reason.SHUT_DOWN,
                        OperationRejectedException.Reason.EVICTED);
        assertThat(List.of(OperationTimeoutException.Phase.values())).contains(OperationTimeoutException.Phase.QUEUED);
        assertThat(List.of(RollbackContext.Reason.values()))
                .contains(
                        RollbackContext.Reason.FAILED,
                        RollbackContext.Reason.TIMED_OUT,
                        RollbackContext.Reason.CANCELLED,
                        RollbackContext.Reason.OUTER_FAILED);
    }

    private final class RecordingObserver implements OperationObserver {

        @Override
        public void rejected(String name, OperationRejectedException rejection) {
            log.add("rejected " + name);
        }

        @Override
        public void started(String id, String name, Priority priority, Duration waited) {
            log.add("started " + name);
        }

        @Override
        public void abandoned(OperationStatus status) {
            log.add("abandoned " + status.name());
        }

        @Override
        public void rollbackAbandoned(RollbackReport interimReport) {
            log.add("rollback abandoned " + interimReport.name());
        }

        @Override
        public void rolledBack(RollbackReport report) {
            log.add("rolled back " + report.name());
        }

        @Override
        public void settled(OperationReport report) {
            log.add("settled " + report.name());
        }

        @Override
        public void stalled(Duration since, List<OperationStatus> running) {
            log.add("stalled for " + since);
        }
    }
}
