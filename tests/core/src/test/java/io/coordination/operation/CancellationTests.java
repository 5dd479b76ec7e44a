package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests operations that are cancelled before they finish. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CancellationTests {

    private OperationsUnderTest ops = new OperationsUnderTest();

    @AfterEach
    void close() {
        ops.close();
    }

    private void assertNeverStarted(OperationHandle<?> handle) throws Exception {
        assertThatThrownBy(handle::await)
                .isInstanceOf(OperationCancelledException.class)
                .hasMessageContaining("no longer needed");
        OperationReport report = awaitReport(handle);
        assertThat(report.outcome()).isEqualTo(OperationOutcome.CANCELLED);
        assertThat(report.body()).isEqualTo(BodyOutcome.NOT_STARTED);
        assertThat(report.attempts()).isZero();
        assertThat(handle.state()).isEqualTo(OperationState.SETTLED);
    }

    @Test
    void cancelledQueuedOperationNeverStarts() throws Exception {
        ops.occupySlot();
        OperationHandle<?> queued = ops.executor.submit(
                ops.loggingOperation("queued").withRollback(rollbackContext -> ops.log.add("undone")));
        OperationHandle<?> waiting =
                ops.executor.submit(ops.loggingOperation("waiting").dependsOn("occupies"));
        assertThat(queued.cancel("no longer needed")).isTrue();
        assertThat(waiting.cancel("no longer needed")).isTrue();
        assertNeverStarted(queued);
        assertNeverStarted(waiting);
        assertThat(queued.cancel("again")).isFalse();
        assertThat(ops.executor.counts().remaining()).isEqualTo(1024);
        ops.release();
        ops.executor.execute(ops.loggingOperation("next"));
        assertThat(ops.log).containsExactly("next");
    }

    @Test
    void runningOperationIsRolledBackAfterItsBodyEnds() throws Exception {
        OperationHandle<String> handle =
                ops.submitAndAwaitEntry(Operation.of("running", context -> ops.blockUntilReleased())
                        .withRollback(rollbackContext ->
                                ops.log.add("undone " + rollbackContext.reason() + " " + rollbackContext.result())));
        assertThat(handle.cancel("no longer needed")).isTrue();
        assertThat(handle.cancel("again")).isFalse();
        assertThatThrownBy(handle::await).isInstanceOf(OperationCancelledException.class);
        assertThat(handle.state()).isEqualTo(OperationState.RUNNING);
        ops.release();
        assertThat(awaitReport(handle).late()).isTrue();
        assertThat(ops.log).endsWith("undone CANCELLED late");
    }

    @Test
    void finishedOperationCannotBeCancelled() throws Exception {
        OperationHandle<Boolean> handle = ops.executor.submit(ops.loggingOperation("done"));
        awaitReport(handle);
        assertThat(handle.cancel("too late")).isFalse();
        assertThat(handle.result().cancel(true)).isFalse();
        assertThat(handle.await()).isTrue();
    }

    @Test
    void operationBeingRolledBackCannotBeCancelled() throws Exception {
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.<String>of("fails", context -> {
                    throw new IllegalStateException("broken");
                })
                .withRollback(rollbackContext -> ops.blockUntilReleased()));
        assertThat(handle.state()).isEqualTo(OperationState.ROLLING_BACK);
        assertThat(handle.cancel("too late")).isFalse();
        ops.release();
        assertThatThrownBy(handle::await).hasMessage("broken");
        assertThat(ops.log).isEmpty();
    }

    @Test
    void onlyCancellingTheResultCancelsTheOperation() throws Exception {
        OperationHandle<String> handle =
                ops.submitAndAwaitEntry(Operation.of("running", context -> ops.blockUntilInterrupted()));
        assertThat(handle.settled().cancel(true)).isFalse();
        assertThat(handle.result().cancel(false)).isTrue();
        assertThatThrownBy(handle::await)
                .isInstanceOf(OperationCancelledException.class)
                .hasMessageContaining("its future was cancelled");
        assertThat(awaitReport(handle).outcome()).isEqualTo(OperationOutcome.CANCELLED);
    }

    @Test
    void cancellationWithoutInterruptNotifiesContext() throws Exception {
        CompletableFuture<String> notified = new CompletableFuture<>();
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.of("running", context -> {
                    context.onCancel(() -> notified.complete(String.valueOf(context.isCancelled())));
                    ops.signalEntry();
                    return notified.get() + " " + Thread.currentThread().isInterrupted() + " "
                            + context.cancellation().getClass().getSimpleName();
                })
                .withOptions(options -> options.withInterrupt(false))
                .withRollback(rollbackContext -> ops.log.add("undone " + rollbackContext.result())));
        handle.cancel("no longer needed");
        awaitReport(handle);
        assertThat(ops.log).containsExactly("undone true false OperationCancelledException");
    }

    @Test
    void cancelActionsRunEvenIfOneFailsOrIsAddedLate() throws Exception {
        CompletableFuture<Thread> cancelActionThread = new CompletableFuture<>();
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.of("running", context -> {
                    context.onCancel(() -> {
                        throw new NoClassDefFoundError("broken action");
                    });
                    context.onCancel(() -> cancelActionThread.complete(Thread.currentThread()));
                    String result = ops.blockUntilReleased();
                    Thread bodyThread = Thread.currentThread();
                    context.onCancel(() -> ops.log.add("immediately " + (Thread.currentThread() == bodyThread)));
                    return result;
                })
                .withRollback(rollbackContext ->
                        ops.log.add("elsewhere " + (cancelActionThread.get() != Thread.currentThread()))));
        handle.cancel("no longer needed");
        assertThat(cancelActionThread.get(30, TimeUnit.SECONDS)).isNotSameAs(Thread.currentThread());
        ops.release();
        awaitReport(handle);
        assertThat(ops.log).endsWith("immediately true", "elsewhere true");
    }

    @Test
    void cancelActionsOfFinishedBodyNeverRun() throws Exception {
        OperationHandle<Boolean> handle = ops.executor.submit(Operation.of("done", context -> {
            context.onCancel(() -> ops.log.add("action"));
            return true;
        }));
        awaitReport(handle);
        handle.cancel("too late");
        ops.executor.close();
        assertThat(ops.log).isEmpty();
    }

    @Test
    void interruptingCallerCancelsQueuedOperation() throws Exception {
        ops.occupySlot();
        CompletableFuture<Throwable> callerFailure = new CompletableFuture<>();
        Thread caller = new Thread(() -> {
            try {
                ops.executor.execute(ops.loggingOperation("body").withId("body"));
            } catch (InterruptedException interrupted) {
                callerFailure.complete(interrupted);
            }
        });
        caller.start();
        while (ops.executor.find("body").isEmpty()) {
            Thread.onSpinWait();
        }
        OperationHandle<?> handle = ops.executor.find("body").orElseThrow();
        caller.interrupt();
        assertThat(callerFailure.get(30, TimeUnit.SECONDS)).isInstanceOf(InterruptedException.class);
        assertThat(awaitReport(handle).outcome()).isEqualTo(OperationOutcome.CANCELLED);
        ops.release();
        assertThat(ops.executor.execute(ops.loggingOperation("next"))).isTrue();
        assertThat(ops.log).containsExactly("next");
    }

    @Test
    void cancelQueuedCancelsWholeQueue() throws Exception {
        OperationHandle<String> running = ops.occupySlot();
        OperationHandle<?> critical =
                ops.executor.submit(ops.loggingOperation("critical").withPriority(Priority.CRITICAL));
        ops.executor.submit(ops.loggingOperation("waiting").dependsOn("occupies"));
        assertThat(ops.executor.cancelQueued("no longer needed")).isEqualTo(2);
        assertNeverStarted(critical);
        ops.release();
        assertThat(running.await()).isEqualTo("done");
        assertThat(ops.executor.cancelQueued("again")).isZero();
    }

    @Test
    void resultMatchesReportWhenCancelRacesCompletion() throws Exception {
        AtomicInteger settled = new AtomicInteger();
        CountDownLatch resultsCompleted = new CountDownLatch(2_000);
        int cancelledCount = 0;
        AtomicInteger rollbackCount = new AtomicInteger();
        int rounds = (int) resultsCompleted.getCount();
        CyclicBarrier barrier = new CyclicBarrier(2);
        ops = new OperationsUnderTest(oneSlot().observer(new OperationObserver() {
            @Override
            public void settled(OperationReport report) {
                settled.incrementAndGet();
            }
        }));
        for (int i = 0; i < rounds; i++) {
            OperationHandle<Integer> handle = ops.executor.submit(Operation.of("races", context -> {
                        barrier.await();
                        return 1;
                    })
                    .withOptions(options -> options.withInterrupt(false))
                    .withRollback(rollbackContext -> rollbackCount.incrementAndGet()));
            handle.result().whenComplete((result, failure) -> resultsCompleted.countDown());
            barrier.await();
            boolean wasCancelled = handle.cancel("races");
            OperationReport report = awaitReport(handle);
            cancelledCount += wasCancelled ? 1 : 0;
            assertThat(report.outcome())
                    .isEqualTo(wasCancelled ? OperationOutcome.CANCELLED : OperationOutcome.SUCCEEDED);
            assertThat(report.late()).isEqualTo(wasCancelled);
            assertThat(handle.result().isCompletedExceptionally()).isEqualTo(wasCancelled);
        }
        // A worker completes the futures of an operation before it notifies the observers
        while (settled.get() < rounds) {
            Thread.onSpinWait();
        }
        ops.close();
        assertThat(settled).hasValue(rounds);
        resultsCompleted.await();
        assertThat(rollbackCount).hasValue(cancelledCount);
    }

    @Test
    void cancellationEndsRetryBackoff() throws Exception {
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.<String>of("fails", context -> {
                    ops.log.add("attempt " + context.attempt());
                    ops.signalEntry();
                    throw new IllegalStateException("broken");
                })
                .withTimeout(null)
                .withOptions(options -> options.withRetries(1, Duration.ofHours(1)))
                .withRollback(rollbackContext ->
                        ops.log.add("undone " + rollbackContext.reason() + " " + rollbackContext.attempt())));
        // The end of the backoff is the only scheduled task
        while (ops.time.scheduled() == 0) {
            Thread.onSpinWait();
        }
        handle.cancel("no longer needed");
        awaitReport(handle);
        assertThat(ops.log).containsExactly("attempt 1", "undone CANCELLED 1");
    }
}
