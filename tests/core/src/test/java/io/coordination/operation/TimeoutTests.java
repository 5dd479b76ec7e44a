package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.OperationTimeoutException.Phase;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests which time limit ends an operation, and how. See {@link UnresponsiveBodiesTests} for bodies that ignore a
 * timeout.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TimeoutTests {

    private final OperationsUnderTest ops = new OperationsUnderTest();

    @AfterEach
    void close() {
        ops.close();
    }

    @Test
    void deadlineStartsAtSubmissionAndLimitsTheBody() throws Exception {
        OperationHandle<String> blocker = ops.submitAndAwaitEntry(
                Operation.of("before", context -> ops.blockUntilInterrupted()).withTimeout(null));
        OperationHandle<String> handle = ops.executor.submit(Operation.of("limited", context -> {
                    ops.log.add("remaining " + context.remaining().orElseThrow());
                    return ops.blockUntilInterrupted();
                })
                .withOptions(options -> options.withDeadline(Duration.ofSeconds(3))));
        ops.time.advance(Duration.ofSeconds(2));
        blocker.cancel("frees the slot");
        ops.awaitEntry();
        ops.time.advance(Duration.ofMillis(999));
        assertThat(handle.result()).isNotDone();
        ops.time.advance(Duration.ofMillis(1));
        assertThatThrownBy(handle::await).isInstanceOfSatisfying(OperationTimeoutException.class, timeout -> {
            assertThat(timeout.phase()).isEqualTo(Phase.RUNNING);
            assertThat(timeout.elapsed()).isEqualTo(SECOND);
        });
        OperationReport report = awaitReport(handle);
        assertThat(report.waited()).isEqualTo(Duration.ofSeconds(2));
        assertThat(report.ran()).isEqualTo(SECOND);
        assertThat(ops.log).containsExactly("remaining PT1S");
    }

    @Test
    void timeoutMessageStatesWhetherARollbackRuns() throws Exception {
        Operation<String> slow =
                Operation.of("slow", context -> ops.blockUntilInterrupted()).withTimeout(SECOND);
        OperationHandle<String> withoutRollback = ops.submitAndAwaitEntry(slow);
        ops.time.advance(SECOND);
        assertThatThrownBy(withoutRollback::await).hasMessageContaining("has no rollback, so its changes remain");
        assertThat(awaitReport(withoutRollback).rollbacks()).isEmpty();

        OperationHandle<String> withRollback = ops.submitAndAwaitEntry(slow.withRollback(rollbackContext -> {}));
        ops.time.advance(SECOND);
        assertThatThrownBy(withRollback::await).hasMessageContaining("its rollback runs after it has returned");
        assertThat(awaitReport(withRollback).rollbacks()).hasSize(1);
    }

    @Test
    void allAttemptsShareOneTimeout() throws Exception {
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.of("fails", context -> {
                    if (context.attempt() == 1) {
                        ops.signalEntry();
                        throw new IllegalStateException("first");
                    }
                    return ops.blockUntilInterrupted();
                })
                .withTimeout(SECOND)
                .withOptions(options -> options.withRetries(1, Duration.ZERO))
                .withRollback(rollbackContext -> ops.log.add("undone " + rollbackContext.reason())));
        while (!ops.tryConsumeEntrySignal()) {
            ops.time.advance(Duration.ZERO);
        }
        ops.time.advance(Duration.ofMillis(999));
        assertThat(handle.result()).isNotDone();
        ops.time.advance(Duration.ofMillis(1));
        assertThatThrownBy(handle::await)
                .isInstanceOfSatisfying(
                        OperationTimeoutException.class,
                        timeout -> assertThat(timeout.elapsed()).isEqualTo(SECOND));
        assertThat(awaitReport(handle).attempts()).isEqualTo(2);
        assertThat(ops.log).containsExactly("undone TIMED_OUT");
    }

    @Test
    void operationWithoutTimeoutRunsIndefinitely() throws Exception {
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.of("long", context -> {
                    ops.log.add("limited " + context.remaining().isPresent());
                    return ops.blockUntilReleased();
                })
                .withTimeout(null));
        ops.time.advance(Duration.ofDays(300));
        assertThat(handle.result()).isNotDone();
        ops.release();
        assertThat(handle.await()).isEqualTo("late");
        assertThat(ops.log).containsExactly("limited false");
    }

    @Test
    void queueTimeoutIsThrownFromExecute() throws Exception {
        ops.occupySlot();
        CompletableFuture<Throwable> thrown = new CompletableFuture<>();
        Thread caller = new Thread(() -> {
            try {
                ops.executor.execute(ops.loggingOperation("body")
                        .withId("body")
                        .withOptions(options -> options.withQueueTimeout(SECOND)));
            } catch (OperationTimeoutException | InterruptedException failure) {
                thrown.complete(failure);
            }
        });
        caller.start();
        while (ops.executor.find("body").isEmpty()) {
            Thread.onSpinWait();
        }
        ops.time.advance(Duration.ofMillis(999));
        assertThat(thrown).isNotDone();
        ops.time.advance(Duration.ofMillis(1));
        assertThat(thrown.get(30, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(OperationTimeoutException.class, timeout -> {
                    assertThat(timeout.phase()).isEqualTo(Phase.QUEUED);
                    assertThat(timeout.elapsed()).isEqualTo(SECOND);
                });
        assertThat(ops.log).isEmpty();
    }

    @Test
    void queueTimeoutIncludesTheWaitForDependencies() throws Exception {
        ops.occupySlot();
        OperationHandle<Boolean> waiting = ops.executor.submit(ops.loggingOperation("waiting")
                .dependsOn("occupies")
                .withOptions(options -> options.withQueueTimeout(SECOND)));
        OperationHandle<Boolean> dependent =
                ops.executor.submit(ops.loggingOperation("after").dependsOn(waiting.id()));
        ops.time.advance(SECOND);
        assertThat(awaitReport(waiting).outcome()).isEqualTo(OperationOutcome.EXPIRED);
        assertThat(awaitReport(waiting).waited()).isEqualTo(SECOND);
        assertThatThrownBy(dependent::await)
                .isInstanceOfSatisfying(
                        DependencyFailedException.class,
                        skipped -> assertThat(skipped).hasMessageContaining("EXPIRED"));
    }

    @Test
    void externalInterruptIsNotATimeout() throws Exception {
        CompletableFuture<Thread> bodyThread = new CompletableFuture<>();
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.of("waits", context -> {
            bodyThread.complete(Thread.currentThread());
            return ops.blockUntilInterrupted();
        }));
        OperationHandle<Boolean> next = ops.executor.submit(
                Operation.of("next", context -> Thread.currentThread().isInterrupted()));
        bodyThread.get(30, TimeUnit.SECONDS).interrupt();
        assertThatThrownBy(handle::await)
                .isInstanceOf(OperationFailedException.class)
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(awaitReport(handle).outcome()).isEqualTo(OperationOutcome.FAILED);
        assertThat(next.await()).isFalse();
    }

    @Test
    void leftoverInterruptDoesNotReachTheNextOperation() throws Exception {
        OperationHandle<Thread> first = ops.submitAndAwaitEntry(Operation.of("leaves an interrupt", context -> {
            ops.signalEntry();
            ops.awaitRelease();
            Thread.currentThread().interrupt();
            return Thread.currentThread();
        }));
        AtomicReference<Thread> thread = new AtomicReference<>();
        OperationHandle<Boolean> next = ops.executor.submit(Operation.of("next", context -> {
            thread.set(Thread.currentThread());
            return Thread.currentThread().isInterrupted();
        }));
        ops.release();
        assertThat(next.await()).isFalse();
        assertThat(thread.get()).isSameAs(first.await());
    }
}
