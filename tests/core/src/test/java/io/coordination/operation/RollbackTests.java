package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what is rolled back, when and in which order, and how failing rollbacks are handled. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RollbackTests {

    private OperationsUnderTest ops = new OperationsUnderTest();

    @AfterEach
    void close() {
        ops.close();
    }

    private Operation<Boolean> operationWithRollback(String name) {
        return ops.loggingOperation(name)
                .withRollback(rollbackContext ->
                        ops.log.add("undo " + name + " " + rollbackContext.reason() + " " + rollbackContext.body()));
    }

    /** Runs due tasks, such as zero-length backoffs, until the result is available. Does not advance the time. */
    private void runDueTasksUntilDone(OperationHandle<?> handle) {
        while (!handle.result().isDone()) {
            ops.time.advance(Duration.ZERO);
        }
    }

    @Test
    void nestedOperationsAreUndoneBeforeARetry() throws Exception {
        OperationHandle<Integer> handle = ops.executor.submit(Operation.of("outer", context -> {
                    context.execute(operationWithRollback("step " + context.attempt()));
                    if (context.attempt() < 3) {
                        throw new IllegalStateException("attempt " + context.attempt());
                    }
                    return context.attempt();
                })
                .withTimeout(null)
                .withOptions(options -> options.withRetries(2, Duration.ZERO))
                .withRollback(rollbackContext -> ops.log.add("never")));
        runDueTasksUntilDone(handle);
        assertThat(handle.await()).isEqualTo(3);
        assertThat(awaitReport(handle).attempts()).isEqualTo(3);
        assertThat(ops.log)
                .containsExactly(
                        "step 1",
                        "undo step 1 OUTER_FAILED SUCCEEDED",
                        "step 2",
                        "undo step 2 OUTER_FAILED SUCCEEDED",
                        "step 3");
    }

    @Test
    void rollbackRunsOnceAfterTheLastAttempt() throws Exception {
        OperationHandle<Integer> handle = ops.executor.submit(Operation.<Integer>of("fails", context -> {
                    throw new IllegalStateException("attempt " + context.attempt());
                })
                .withTimeout(null)
                .withOptions(options -> options.withRetries(1, Duration.ZERO))
                .withRollback(rollbackContext ->
                        ops.log.add("undo " + rollbackContext.cause().getMessage())));
        runDueTasksUntilDone(handle);
        assertThatThrownBy(handle::await).hasMessage("attempt 2");
        assertThat(ops.log).containsExactly("undo attempt 2");
    }

    @Test
    void retryIsSkippedIfItCannotStartInTime() throws Exception {
        OperationHandle<Integer> handle = ops.executor.submit(Operation.<Integer>of("fails", context -> {
                    throw new IllegalStateException("attempt " + context.attempt());
                })
                .withTimeout(SECOND)
                .withOptions(options -> options.withRetries(1, SECOND)));
        assertThatThrownBy(handle::await).hasMessage("attempt 1");
    }

    @Test
    void failingRollbackDoesNotStopTheOthers() throws Exception {
        OperationHandle<String> handle = ops.executor.submit(Operation.<String>of("outer", context -> {
                    context.execute(operationWithRollback("a"));
                    context.execute(Operation.of("b", nested -> ops.log.add("b"))
                            .withOptions(options -> options.withRollbackAttempts(1))
                            .withRollback(rollbackContext -> {
                                throw new StackOverflowError();
                            }));
                    context.execute(operationWithRollback("c"));
                    throw new IllegalStateException("broken");
                })
                .withRollback(rollbackContext -> ops.log.add("undo outer")));
        assertThatThrownBy(handle::await)
                .hasMessage("broken")
                .satisfies(failure ->
                        assertThat(failure.getSuppressed()).hasExactlyElementsOfTypes(StackOverflowError.class));
        OperationReport report = awaitReport(handle);
        assertThat(report.rollbacks()).extracting(RollbackReport::name).containsExactly("outer", "c", "b", "a");
        assertThat(report.rollbacks())
                .extracting(rollback -> rollback.failure() == null)
                .containsExactly(true, true, false, true);
        assertThat(ops.log)
                .containsExactly(
                        "a", "b", "c", "undo outer", "undo c OUTER_FAILED SUCCEEDED", "undo a OUTER_FAILED SUCCEEDED");
    }

    @Test
    void timedOutRollbackIsInterruptedAndNotRetried() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.<String>of("fails", context -> {
                    throw new IllegalStateException("broken");
                })
                .withOptions(options -> options.withRollbackTimeout(SECOND).withRollbackAttempts(10))
                .withRollback(rollbackContext -> {
                    attempts.incrementAndGet();
                    ops.blockUntilInterrupted();
                }));
        OperationHandle<Boolean> next = ops.executor.submit(
                Operation.of("next", context -> Thread.currentThread().isInterrupted()));
        ops.time.advance(Duration.ofMillis(999));
        assertThat(handle.settled()).isNotDone();
        ops.time.advance(Duration.ofMillis(1));
        assertThat(awaitReport(handle).rollbacks()).singleElement().satisfies(rollback -> {
            assertThat(rollback.timedOut()).isTrue();
            assertThat(rollback.failure()).isInstanceOf(InterruptedException.class);
        });
        assertThat(attempts).hasValue(1);
        assertThat(next.await()).isFalse();
    }

    @Test
    void waitingOperationIsNotifiedWhenARollbackHangs() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().concurrency(3));
        OperationHandle<String> failing = ops.submitAndAwaitEntry(Operation.<String>of("fails", context -> {
                    throw new IllegalStateException("broken");
                })
                .withOptions(options -> options.withRollbackTimeout(SECOND).withCancelGrace(SECOND))
                .withRollback(rollbackContext -> ops.blockUntilReleased()));
        CompletableFuture<Thread> waiterThread = new CompletableFuture<>();
        OperationHandle<String> waiter = ops.executor.submit(Operation.of("waits", context -> {
                    waiterThread.complete(Thread.currentThread());
                    try {
                        return failing.await();
                    } catch (IllegalStateException failure) {
                        return failure.getMessage();
                    }
                })
                .withTimeout(null));
        while (waiterThread.get(30, TimeUnit.SECONDS).getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
        }
        ops.time.advance(SECOND);
        ops.time.advance(SECOND);
        assertThat(waiter.await()).isEqualTo("broken");
        assertThat(failing.state()).isEqualTo(OperationState.ABANDONED);
    }

    @Test
    void exceptionAfterTheTimeoutIsSuppressed() throws Exception {
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.<String>of("slow", context -> {
                    ops.blockUntilReleased();
                    throw new CancellationException("gave up");
                })
                .withTimeout(SECOND)
                .withRollback(rollbackContext -> ops.log.add("undo " + rollbackContext.body())));
        ops.time.advance(SECOND);
        ops.release();
        assertThat(awaitReport(handle).failure())
                .isInstanceOf(OperationTimeoutException.class)
                .satisfies(failure ->
                        assertThat(failure.getSuppressed()).hasExactlyElementsOfTypes(CancellationException.class));
        assertThat(ops.log).endsWith("undo FAILED");
    }

    @Test
    void groupIsUndoneInReverseOrder() {
        assertThatThrownBy(() -> ops.executor.execute(Operation.group(
                        "group",
                        List.of(operationWithRollback("a"), operationWithRollback("b"), Operation.of("c", context -> {
                            throw new IllegalStateException("broken");
                        })))))
                .hasMessage("broken");
        assertThat(ops.log).containsExactly("a", "b", "undo b OUTER_FAILED SUCCEEDED", "undo a OUTER_FAILED SUCCEEDED");
    }

    @Test
    void rollbackRetryUsesBackoffAfterATimeout() throws Exception {
        List<Long> attempts = Collections.synchronizedList(new ArrayList<>());
        OperationHandle<String> handle =
                ops.submitAndAwaitEntry(Operation.of("slow", context -> ops.blockUntilInterrupted())
                        .withTimeout(SECOND)
                        .withOptions(options -> options.withRetries(0, Duration.ofHours(1))
                                .withRollbackTimeout(Duration.ofDays(300))
                                .withRollbackAttempts(2))
                        .withRollback(rollbackContext -> {
                            attempts.add(ops.time.now().nanos());
                            throw new IllegalStateException("attempt " + rollbackContext.attempt());
                        }));
        ops.time.advance(SECOND);
        while (!handle.settled().isDone()) {
            ops.time.advance(Duration.ofMinutes(1));
        }
        assertThat(attempts).hasSize(2);
        assertThat(attempts.get(1) - attempts.get(0))
                .isGreaterThanOrEqualTo(Duration.ofHours(1).toNanos());
    }

    @Test
    void eachRollbackUsesItsOwnBackoff() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        OperationHandle<String> handle = ops.executor.submit(Operation.<String>of("outer", context -> {
                    context.execute(Operation.of("nested", nested -> 1)
                            .withOptions(options ->
                                    options.withRetries(0, Duration.ZERO).withRollbackAttempts(2))
                            .withRollback(rollbackContext -> {
                                ops.signalEntry();
                                if (attempts.incrementAndGet() == 1) {
                                    throw new IllegalStateException("once more");
                                }
                            }));
                    throw new IllegalStateException("broken");
                })
                .withOptions(options -> options.withRetries(0, Duration.ofSeconds(10))));
        ops.awaitEntry();
        while (!handle.result().isDone()) {
            ops.time.advance(Duration.ZERO);
        }
        assertThat(awaitReport(handle).rollbacks())
                .singleElement()
                .satisfies(rollback -> assertThat(rollback.took()).isZero());
    }
}
