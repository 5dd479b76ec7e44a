package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.OperationSurroundings.Scope;
import io.coordination.operation.OperationSurroundings.Surrounding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests observers and the other collaborators that an executor is configured with. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ObserversTests {

    private final List<String> events = Collections.synchronizedList(new ArrayList<>());
    private OperationsUnderTest ops = new OperationsUnderTest();

    @AfterEach
    void close() {
        ops.close();
    }

    /** Waits for an event, because a worker completes the futures of an operation before it notifies the observers. */
    private void awaitEvent(String prefix) throws InterruptedException {
        while (List.copyOf(events).stream().noneMatch(event -> event.startsWith(prefix))) {
            if (Thread.interrupted()) {
                throw new InterruptedException(
                        "Expected an event starting with \"" + prefix + "\", but received " + events);
            }
            Thread.onSpinWait();
        }
    }

    /** Records every event. */
    private final class RecordingObserver implements OperationObserver {
        @Override
        public void rejected(String name, OperationRejectedException rejection) {
            events.add("rejected " + name + " " + rejection.reason());
        }

        @Override
        public void started(String id, String name, Priority priority, Duration waited) {
            events.add("started " + name + " " + priority + " " + waited);
        }

        @Override
        public void abandoned(OperationStatus status) {
            events.add("abandoned " + status.name() + " " + status.state());
        }

        @Override
        public void rollbackAbandoned(RollbackReport interimReport) {
            events.add("rollback abandoned " + interimReport.name() + " " + interimReport.attempts() + " "
                    + interimReport.took());
        }

        @Override
        public void rolledBack(RollbackReport report) {
            events.add("rolled back " + report.name());
        }

        @Override
        public void settled(OperationReport report) {
            events.add("settled " + report.name() + " " + report.outcome());
        }

        @Override
        public void stalled(Duration since, List<OperationStatus> running) {
            events.add("stalled " + since + " " + running.size());
        }
    }

    /** Throws from its callbacks. */
    private static final class ThrowingObserver implements OperationObserver {
        @Override
        public void started(String id, String name, Priority priority, Duration waited) {
            throw new IllegalStateException("broken observer");
        }

        @Override
        public void settled(OperationReport report) {
            throw new AssertionError("broken observer");
        }
    }

    @Test
    void observersAreNotifiedOnceInOrder() throws Exception {
        ops = new OperationsUnderTest(oneSlot().observer(new RecordingObserver()));
        OperationHandle<String> uninterruptible =
                ops.submitAndAwaitEntry(Operation.of("stubborn", context -> ops.blockUntilReleased())
                        .withTimeout(Duration.ofSeconds(1))
                        .withRollback(rollbackContext -> ops.log.add("undone")));
        OperationHandle<Boolean> queued =
                ops.executor.submit(ops.loggingOperation("queued").withPriority(Priority.HIGH));
        OperationHandle<Boolean> cancelled = ops.executor.submit(ops.loggingOperation("cancelled"));
        cancelled.cancel("not wanted");
        assertThatThrownBy(() ->
                        ops.executor.submit(ops.loggingOperation("refused").dependsOn("unknown")))
                .isInstanceOf(OperationRejectedException.class);
        ops.time.advance(Duration.ofSeconds(10));
        ops.release();
        awaitReport(uninterruptible);
        awaitReport(queued);
        awaitEvent("settled queued");
        ops.close();
        assertThat(events)
                .containsExactly(
                        "started stubborn MEDIUM PT0S",
                        "settled cancelled CANCELLED",
                        "rejected refused UNKNOWN_DEPENDENCY",
                        "abandoned stubborn ABANDONED",
                        "rolled back stubborn",
                        "settled stubborn TIMED_OUT",
                        "started queued HIGH PT10S",
                        "settled queued SUCCEEDED");
    }

    @Test
    void observersAreNotifiedOfAbandonedRollback() throws Exception {
        ops = new OperationsUnderTest(oneSlot().observer(new RecordingObserver()));
        OperationHandle<String> failing = ops.submitAndAwaitEntry(Operation.<String>of("fails", context -> {
                    context.execute(
                            ops.loggingOperation("step").withRollback(rollbackContext -> ops.blockUntilReleased()));
                    throw new IllegalStateException("broken");
                })
                .withOptions(options -> options.withCancelGrace(Duration.ofSeconds(5))));
        ops.time.advance(Duration.ofSeconds(35));
        ops.release();
        awaitReport(failing);
        awaitEvent("settled fails");
        ops.close();
        assertThat(events)
                .containsSubsequence(
                        "abandoned fails ABANDONED",
                        "rollback abandoned step 1 PT35S",
                        "rolled back step",
                        "settled fails FAILED");
    }

    @Test
    void throwingObserverAffectsNothingElse() throws Exception {
        ops = new OperationsUnderTest(oneSlot().observer(new ThrowingObserver()).observer(new RecordingObserver()));
        assertThat(ops.executor.execute(ops.loggingOperation("first"))).isTrue();
        assertThat(ops.executor.execute(ops.loggingOperation("second"))).isTrue();
        assertThat(events)
                .containsExactly(
                        "started first MEDIUM PT0S",
                        "settled first SUCCEEDED",
                        "started second MEDIUM PT0S",
                        "settled second SUCCEEDED");
    }

    @Test
    void failingContextPropagationDoesNotFailOperations() throws Exception {
        List<Surrounding> broken = List.of(
                () -> {
                    throw new IllegalStateException("cannot enter");
                },
                () -> {
                    throw new NoClassDefFoundError("cannot enter");
                },
                () -> () -> {
                    throw new IllegalStateException("cannot close");
                },
                () -> () -> {
                    throw new NoClassDefFoundError("cannot close");
                });
        for (Surrounding surrounding : broken) {
            ops.close();
            ops = new OperationsUnderTest(oneSlot().surroundings((id, operation) -> surrounding));
            assertThat(ops.executor.execute(ops.loggingOperation("first"))).isTrue();
            assertThat(ops.executor.submit(ops.loggingOperation("second")).await())
                    .isTrue();
            assertThat(ops.executor.current()).isEmpty();
        }
        ops.close();
        ops = new OperationsUnderTest(oneSlot().surroundings((id, operation) -> {
            throw new NoClassDefFoundError("cannot be created");
        }));
        assertThat(ops.executor.execute(ops.loggingOperation("third"))).isTrue();
    }

    @Test
    void contextIsPropagatedToEachAttemptAndRollback() {
        Surrounding surrounding = new Surrounding() {
            @Override
            public Scope enter() {
                ops.log.add("enter");
                return () -> ops.log.add("close");
            }

            @Override
            public void ended(OperationReport report) {
                ops.log.add("ended " + report.outcome());
            }
        };
        ops = new OperationsUnderTest(oneSlot().surroundings((id, operation) -> surrounding));
        assertThatThrownBy(() -> ops.executor.execute(Operation.of("fails", context -> {
                            ops.log.add("attempt " + context.attempt());
                            throw new IllegalStateException("broken");
                        })
                        .withRollback(rollbackContext -> ops.log.add("undone"))))
                .hasMessage("broken");
        assertThat(ops.log).containsExactly("enter", "attempt 1", "close", "enter", "undone", "close", "ended FAILED");
    }

    @Test
    void rejectedWorkerTaskFailsOperationAndFreesSlot() throws Exception {
        ops = new OperationsUnderTest(oneSlot().workers(task -> {
            throw new RejectedExecutionException("no thread");
        }));
        OperationHandle<Boolean> handle = ops.executor.submit(
                ops.loggingOperation("body").withRollback(rollbackContext -> ops.log.add("undone")));
        assertThatThrownBy(handle::await)
                .isInstanceOf(RejectedExecutionException.class)
                .hasMessage("no thread");
        OperationReport report = awaitReport(handle);
        assertThat(report.outcome()).isEqualTo(OperationOutcome.FAILED);
        assertThat(report.body()).isEqualTo(BodyOutcome.NOT_STARTED);
        assertThat(ops.log).isEmpty();
        assertThat(ops.executor.execute(ops.loggingOperation("next"))).isTrue();
    }

    @Test
    void threadCreationErrorFailsOperationAndFreesSlot() throws Exception {
        ops = new OperationsUnderTest(oneSlot().workers(task -> {
            throw new InternalError("unable to create native thread");
        }));
        OperationHandle<Boolean> handle = ops.executor.submit(ops.loggingOperation("body"));
        assertThatThrownBy(handle::await).isInstanceOf(InternalError.class);
        assertThat(ops.executor.execute(ops.loggingOperation("next"))).isTrue();
    }

    /** With concurrency and keys, there can be free slots that no queued operation is able to use. */
    @Test
    void stallIsReportedDespiteUnusableFreeSlots() throws Exception {
        ops = new OperationsUnderTest(oneSlot().concurrency(3).observer(new RecordingObserver()));
        ops.submitAndAwaitEntry(Operation.of("holder", context -> ops.blockUntilReleased())
                .withKey("k")
                .withTimeout(null));
        ops.executor.submit(ops.loggingOperation("waiter").withKey("k"));
        ops.time.advance(Duration.ofSeconds(59));
        assertThat(events).containsExactly("started holder MEDIUM PT0S");
        ops.time.advance(Duration.ofMinutes(10));
        assertThat(events).containsExactly("started holder MEDIUM PT0S", "stalled PT1M 1");
    }

    @Test
    void longRunningOperationAloneIsNotAStall() throws Exception {
        ops = new OperationsUnderTest(oneSlot().observer(new RecordingObserver()));
        ops.occupySlot();
        ops.executor.submit(ops.loggingOperation("waits").dependsOn("occupies"));
        ops.time.advance(Duration.ofMinutes(10));
        OperationHandle<?> queued = ops.executor.submit(ops.loggingOperation("queued"));
        ops.time.advance(Duration.ofSeconds(59));
        assertThat(events).containsExactly("started occupies MEDIUM PT0S");
        queued.cancel("not wanted");
        ops.time.advance(Duration.ofMinutes(10));
        assertThat(events).containsExactly("started occupies MEDIUM PT0S", "settled queued CANCELLED");
    }
}
