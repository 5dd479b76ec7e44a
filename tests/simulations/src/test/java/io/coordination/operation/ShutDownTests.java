package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.report;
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

    private static final OperationOptions BRIEF_GRACE =
            OperationOptions.defaults().withTimeout(null).withCancelGrace(Duration.ofMillis(1));

    private OperationsUnderTest ops = new OperationsUnderTest();

    @AfterEach
    void close() {
        ops.close();
    }

    @Test
    void queuedOperationsRunIfConfigured() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().runQueuedAtShutDown(true));
        ops.occupy();
        OperationHandle<Boolean> queued = ops.executor.submit(ops.logging("queued"));
        CompletableFuture<?> terminated = ops.executor.shutDown();
        ops.release();
        assertThat(queued.await()).isTrue();
        terminated.get(30, TimeUnit.SECONDS);
        assertThat(report(queued).outcome()).isEqualTo(OperationOutcome.SUCCEEDED);
    }

    @Test
    void finishDrainsButKeepsAcceptingOperations() throws Exception {
        OperationHandle<String> running = ops.occupy();
        OperationHandle<Boolean> queued = ops.executor.submit(ops.logging("queued"));
        CompletableFuture<?> first = ops.executor.finish();
        assertThat(report(queued).outcome()).isEqualTo(OperationOutcome.CANCELLED);
        OperationHandle<Boolean> late = ops.executor.submit(ops.logging("late"));
        assertThat(first).isNotDone();
        ops.release();

        first.get(30, TimeUnit.SECONDS);
        assertThat(running.await()).isEqualTo("done");
        assertThat(late.await()).isTrue();
        assertThat(ops.executor.execute(ops.logging("later"))).isTrue();
        ops.executor.finish().get(30, TimeUnit.SECONDS);
        ops.executor.shutDown().get(30, TimeUnit.SECONDS);
        assertThatThrownBy(() -> ops.executor.submit(ops.logging("too late")))
                .isInstanceOf(OperationRejectedException.class);
    }

    @Test
    void runningOperationCanStillStartNestedOnes() throws Exception {
        OperationHandle<Boolean> outer = ops.submitAndAwaitEntry(Operation.of("outer", context -> {
            ops.blockUntilReleased();
            return context.execute(ops.logging("nested"));
        }));
        CompletableFuture<?> terminated = ops.executor.shutDown();
        ops.release();
        assertThat(outer.await()).isTrue();
        terminated.get(30, TimeUnit.SECONDS);
    }

    @Test
    void shutdownTimeoutCancelsAndUndoesOperations() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().shutDownTimeout(SECOND));
        OperationHandle<String> running =
                ops.submitAndAwaitEntry(Operation.of("running", context -> ops.waitForInterrupt())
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
    void shutdownTimeoutSparesOperationsOfARollback() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().shutDownTimeout(SECOND));
        OperationHandle<String> running = ops.submitAndAwaitEntry(Operation.<String>of("running", context -> {
                    throw new IllegalStateException("broken");
                })
                .withRollback(rollbackContext ->
                        ops.executor.execute(Operation.of("undoes", context -> ops.blockUntilReleased()))));
        CompletableFuture<?> terminated = ops.executor.shutDown();
        ops.time.advance(SECOND);
        ops.release();
        terminated.get(30, TimeUnit.SECONDS);
        assertThat(report(running).rollbackFailed()).isFalse();
        assertThat(ops.log).isEmpty();
    }

    @Test
    void submitterWaitingForCapacityIsRejected() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder()
                .queueCapacity(1)
                .reservedForCritical(0)
                .whenFull(WhenFull.WAIT)
                .offerTimeout(Duration.ofDays(1)));
        ops.occupy();
        ops.executor.submit(ops.logging("queued").withPriority(Priority.CRITICAL));
        CompletableFuture<Throwable> rejection = new CompletableFuture<>();
        Thread submitter = new Thread(() -> {
            try {
                ops.executor.submit(ops.logging("too many"));
            } catch (OperationRejectedException refused) {
                rejection.complete(refused);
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
                        refused -> assertThat(refused.reason()).isEqualTo(Reason.SHUT_DOWN));
    }

    @Test
    void closeUndoesBodiesThatRespondToInterrupts() throws Exception {
        OperationHandle<String> running =
                ops.submitAndAwaitEntry(Operation.of("running", context -> ops.waitForInterrupt())
                        .withRollback(context -> ops.log.add("undone")));
        OperationHandle<Boolean> critical =
                ops.executor.submit(ops.logging("critical").withPriority(Priority.CRITICAL));
        ops.executor.close();
        assertThat(report(running).body()).isEqualTo(BodyOutcome.FAILED);
        assertThat(report(critical).outcome()).isEqualTo(OperationOutcome.CANCELLED);
        assertThat(ops.log).containsExactly("undone");
    }

    @Test
    void closeSettlesAHangingBodyWithoutRollback() throws Exception {
        ExecutorService workers = Executors.newCachedThreadPool();
        ops = new OperationsUnderTest(
                new OperationExecutorBuilder().defaultOptions(BRIEF_GRACE).workers(workers));
        OperationHandle<String> outer = ops.submitAndAwaitEntry(Operation.of("outer", context -> {
                    context.execute(ops.logging("first").withRollback(rollbackContext -> ops.log.add("undo first")));
                    return context.execute(Operation.of("nested", nested -> ops.blockUntilReleased())
                            .withId("nested")
                            .withRollback(rollbackContext -> ops.log.add("undo nested")));
                })
                .withRollback(rollbackContext -> ops.log.add("undo outer")));
        OperationHandle<?> nested = ops.executor.find("nested").orElseThrow();
        ops.executor.close();
        assertThat(report(outer).body()).isEqualTo(BodyOutcome.STILL_RUNNING);
        assertThat(report(nested).body()).isEqualTo(BodyOutcome.STILL_RUNNING);
        assertThat(ops.executor.operations()).isEmpty();
        ops.release();
        workers.shutdown();
        assertThat(workers.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
        assertThat(ops.log).contains("first").noneMatch(line -> line.startsWith("undo"));
    }

    @Test
    void closeSettlesAndReportsAHangingRollback() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().defaultOptions(BRIEF_GRACE));
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.<String>of("fails", context -> {
                    throw new IllegalStateException("broken");
                })
                .withRollback(rollbackContext -> ops.blockUntilReleased()));
        ops.executor.close();
        assertThatThrownBy(handle::await).hasMessage("broken");
        OperationReport report = report(handle);
        assertThat(report.outcome()).isEqualTo(OperationOutcome.FAILED);
        assertThat(report.rollbackFailed()).isTrue();
        assertThat(report.rollbacks())
                .singleElement()
                .satisfies(rollback -> assertThat(rollback.timedOut()).isTrue());
    }

    @Test
    void closeFromWithinAnOperationDoesNotWaitForIt() throws Exception {
        // If close waited for its own caller, it would block for the whole grace period
        ops = new OperationsUnderTest(new OperationExecutorBuilder()
                .defaultOptions(OperationOptions.defaults().withCancelGrace(Duration.ofMinutes(1))));
        AtomicReference<OperationHandle<String>> self = new AtomicReference<>();
        String result = ops.executor
                .submit(Operation.of("closes", context -> {
                    self.set(ops.executor.start(Operation.of("nested", nested -> "ran")));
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
                ops.submitAndAwaitEntry(Operation.of("running", context -> ops.waitForInterrupt()));
        ops.executor.close();
        OperationReport report = report(running);
        ops.executor.close();
        ops.executor.shutDown().get(30, TimeUnit.SECONDS);
        assertThat(report(running)).isSameAs(report);
        assertThatThrownBy(() -> ops.executor.execute(ops.logging("late")))
                .isInstanceOf(OperationRejectedException.class);
    }
}
