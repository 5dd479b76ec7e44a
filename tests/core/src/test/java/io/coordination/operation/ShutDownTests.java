package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.OperationRejectedException.Reason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests shutting down and closing an executor. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ShutDownTests {

    private static final OperationOptions SHORT_GRACE_OPTIONS =
            OperationOptions.defaults().withTimeout(null).withCancelGrace(Duration.ofMillis(1));

    private OperationsUnderTest ops = new OperationsUnderTest();

    @AfterEach
    void close() {
        ops.close();
    }

    @Test
    void queuedOperationsRunIfConfigured() throws Exception {
        ops = new OperationsUnderTest(oneSlot().runQueuedAtShutDown(true));
        ops.occupySlot();
        OperationHandle<Boolean> queued = ops.executor.submit(ops.loggingOperation("queued"));
        CompletableFuture<?> terminated = ops.executor.shutDown();
        ops.release();
        assertThat(queued.await()).isTrue();
        terminated.get(30, TimeUnit.SECONDS);
        assertThat(awaitReport(queued).outcome()).isEqualTo(OperationOutcome.SUCCEEDED);
    }

    @Test
    void finishDrainsButKeepsAcceptingOperations() throws Exception {
        OperationHandle<String> running = ops.occupySlot();
        OperationHandle<Boolean> queued = ops.executor.submit(ops.loggingOperation("queued"));
        CompletableFuture<?> firstFinish = ops.executor.finish();
        assertThat(awaitReport(queued).outcome()).isEqualTo(OperationOutcome.CANCELLED);
        OperationHandle<Boolean> lateHandle = ops.executor.submit(ops.loggingOperation("late"));
        assertThat(firstFinish).isNotDone();
        ops.release();

        firstFinish.get(30, TimeUnit.SECONDS);
        assertThat(running.await()).isEqualTo("done");
        assertThat(lateHandle.await()).isTrue();
        assertThat(ops.executor.execute(ops.loggingOperation("later"))).isTrue();
        ops.executor.finish().get(30, TimeUnit.SECONDS);
        ops.executor.shutDown().get(30, TimeUnit.SECONDS);
        assertThatThrownBy(() -> ops.executor.submit(ops.loggingOperation("too late")))
                .isInstanceOf(OperationRejectedException.class);
    }

    @Test
    void runningOperationCanStillStartNestedOperations() throws Exception {
        OperationHandle<Boolean> outer = ops.submitAndAwaitEntry(Operation.of("outer", context -> {
            ops.blockUntilReleased();
            return context.execute(ops.loggingOperation("nested"));
        }));
        CompletableFuture<?> terminated = ops.executor.shutDown();
        ops.release();
        assertThat(outer.await()).isTrue();
        terminated.get(30, TimeUnit.SECONDS);
    }

    @Test
    void shutdownTimeoutCancelsAndUndoesOperations() throws Exception {
        ops = new OperationsUnderTest(oneSlot().shutDownTimeout(SECOND));
        OperationHandle<String> running =
                ops.submitAndAwaitEntry(Operation.of("running", context -> ops.blockUntilInterrupted())
                        .withTimeout(null)
                        .withRollback(context -> ops.log.add("undone " + context.reason())));
        CompletableFuture<?> terminated = ops.executor.shutDown();
        ops.time.advance(Duration.ofMillis(999));
        assertThat(running.result()).isNotDone();
        ops.time.advance(Duration.ofMillis(1));
        terminated.get(30, TimeUnit.SECONDS);
        assertThatThrownBy(running::await).isInstanceOf(OperationCancelledException.class);
        assertThat(ops.log).containsExactly("undone CANCELLED");
    }

    @Test
    void shutdownTimeoutDoesNotCancelRollbackOperations() throws Exception {
        ops = new OperationsUnderTest(oneSlot().shutDownTimeout(SECOND));
        OperationHandle<String> running = ops.submitAndAwaitEntry(Operation.<String>of("running", context -> {
                    throw new IllegalStateException("broken");
                })
                .withRollback(rollbackContext ->
                        ops.executor.execute(Operation.of("undoes", context -> ops.blockUntilReleased()))));
        CompletableFuture<?> terminated = ops.executor.shutDown();
        ops.time.advance(SECOND);
        ops.release();
        terminated.get(30, TimeUnit.SECONDS);
        assertThat(awaitReport(running).rollbackFailed()).isFalse();
        assertThat(ops.log).isEmpty();
    }

    @Test
    void submitterWaitingForCapacityIsRejected() throws Exception {
        ops = new OperationsUnderTest(oneSlot()
                .queueCapacity(1)
                .reservedForCritical(0)
                .whenFull(WhenFull.WAIT)
                .offerTimeout(Duration.ofDays(1)));
        ops.occupySlot();
        ops.executor.submit(ops.loggingOperation("queued").withPriority(Priority.CRITICAL));
        CompletableFuture<Throwable> rejection = new CompletableFuture<>();
        Thread submitter = new Thread(() -> {
            try {
                ops.executor.submit(ops.loggingOperation("too many"));
            } catch (OperationRejectedException rejected) {
                rejection.complete(rejected);
            }
        });
        submitter.start();
        while (submitter.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        ops.executor.shutDown();
        assertThat(rejection.get(30, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        OperationRejectedException.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(Reason.SHUT_DOWN));
    }

    @Test
    void closeUndoesBodiesThatRespondToInterrupts() throws Exception {
        OperationHandle<String> running =
                ops.submitAndAwaitEntry(Operation.of("running", context -> ops.blockUntilInterrupted())
                        .withRollback(context -> ops.log.add("undone")));
        OperationHandle<Boolean> critical =
                ops.executor.submit(ops.loggingOperation("critical").withPriority(Priority.CRITICAL));
        ops.executor.close();
        assertThat(awaitReport(running).body()).isEqualTo(BodyOutcome.FAILED);
        assertThat(awaitReport(critical).outcome()).isEqualTo(OperationOutcome.CANCELLED);
        assertThat(ops.log).containsExactly("undone");
    }

    @Test
    void closeSettlesAHangingBodyWithoutRollback() throws Exception {
        ExecutorService workers = Executors.newCachedThreadPool();
        ops = new OperationsUnderTest(
                oneSlot().defaultOptions(SHORT_GRACE_OPTIONS).workers(workers));
        OperationHandle<String> outer = ops.submitAndAwaitEntry(Operation.of("outer", context -> {
                    context.execute(
                            ops.loggingOperation("first").withRollback(rollbackContext -> ops.log.add("undo first")));
                    return context.execute(Operation.of("nested", nested -> ops.blockUntilReleased())
                            .withId("nested")
                            .withRollback(rollbackContext -> ops.log.add("undo nested")));
                })
                .withRollback(rollbackContext -> ops.log.add("undo outer")));
        OperationHandle<?> nested = ops.executor.find("nested").orElseThrow();
        ops.executor.close();
        assertThat(awaitReport(outer).body()).isEqualTo(BodyOutcome.STILL_RUNNING);
        assertThat(awaitReport(nested).body()).isEqualTo(BodyOutcome.STILL_RUNNING);
        assertThat(ops.executor.operations()).isEmpty();
        ops.release();
        workers.shutdown();
        assertThat(workers.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
        assertThat(ops.log).contains("first").noneMatch(line -> line.startsWith("undo"));
    }

    @Test
    void closeSettlesAndReportsAHangingRollback() throws Exception {
        ops = new OperationsUnderTest(oneSlot().defaultOptions(SHORT_GRACE_OPTIONS));
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.<String>of("fails", context -> {
                    throw new IllegalStateException("broken");
                })
                .withRollback(rollbackContext -> ops.blockUntilReleased()));
        ops.executor.close();
        assertThatThrownBy(handle::await).hasMessage("broken");
        OperationReport report = awaitReport(handle);
        assertThat(report.outcome()).isEqualTo(OperationOutcome.FAILED);
        assertThat(report.rollbackFailed()).isTrue();
        assertThat(report.rollbacks())
                .singleElement()
                .satisfies(rollback -> assertThat(rollback.timedOut()).isTrue());
    }

    @Test
    void closeFromWithinAnOperationDoesNotWaitForIt() throws Exception {
        // If close waited for its own caller, it would block for the whole grace period
        ops = new OperationsUnderTest(
                oneSlot().defaultOptions(OperationOptions.defaults().withCancelGrace(Duration.ofMinutes(1))));
        AtomicReference<OperationHandle<String>> nestedHandle = new AtomicReference<>();
        String result = ops.executor
                .submit(Operation.of("closes", context -> {
                    nestedHandle.set(ops.executor.start(Operation.of("nested", nested -> "ran")));
                    ops.executor.close();
                    return ops.log.add("left") ? "left" : "";
                }))
                .settled()
                .thenApply(report -> report.outcome() + " " + report.body())
                .get(30, TimeUnit.SECONDS);
        assertThat(result).isEqualTo("CANCELLED STILL_RUNNING");
    }

    @Test
    void closeIsIdempotent() throws Exception {
        OperationHandle<String> running =
                ops.submitAndAwaitEntry(Operation.of("running", context -> ops.blockUntilInterrupted()));
        ops.executor.close();
        OperationReport report = awaitReport(running);
        ops.executor.close();
        ops.executor.shutDown().get(30, TimeUnit.SECONDS);
        assertThat(awaitReport(running)).isSameAs(report);
        assertThatThrownBy(() -> ops.executor.execute(ops.loggingOperation("late")))
                .isInstanceOf(OperationRejectedException.class);
    }
}
