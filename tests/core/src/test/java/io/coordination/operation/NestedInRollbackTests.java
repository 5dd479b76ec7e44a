package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests operations that are run by a rollback. The timeout or cancellation that ended the body does not affect them.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NestedInRollbackTests {

    private final OperationsUnderTest ops = new OperationsUnderTest();

    @AfterEach
    void close() {
        ops.close();
    }

    private static Operation<String> failingOperation(String name) {
        return Operation.of(name, context -> {
            throw new IllegalStateException(name + " broke");
        });
    }

    /** Returns an operation whose rollback runs another operation, which in turn runs a third. */
    private Operation<String> operationWithNestedRollback() {
        return Operation.of("outer", context -> ops.blockUntilInterrupted())
                .withTimeout(SECOND)
                .withOptions(options -> options.withRollbackAttempts(1))
                .withRollback(rollbackContext -> ops.executor.execute(Operation.of("cleanup", context -> {
                    ops.log.add("cleanup, cancelled " + context.isCancelled());
                    return context.execute(ops.loggingOperation("nested cleanup"));
                })));
    }

    @Test
    void nestedOperationsRunAfterTimeout() throws Exception {
        OperationHandle<String> outer = ops.submitAndAwaitEntry(operationWithNestedRollback());
        ops.time.advance(SECOND);
        assertThatThrownBy(outer::await).isInstanceOf(OperationTimeoutException.class);
        assertThat(awaitReport(outer).rollbackFailed()).isFalse();
        assertThat(ops.log).containsExactly("cleanup, cancelled false", "nested cleanup");
    }

    @Test
    void nestedOperationsRunAfterCancellation() throws Exception {
        OperationHandle<String> outer = ops.submitAndAwaitEntry(operationWithNestedRollback());
        outer.cancel("no longer needed");
        assertThat(awaitReport(outer).rollbackFailed()).isFalse();
        assertThat(ops.log).containsExactly("cleanup, cancelled false", "nested cleanup");
    }

    @Test
    void cancellationDoesNotAffectRollbackBeforeRetry() throws Exception {
        AtomicBoolean wasCancelled = new AtomicBoolean();
        OperationHandle<String> outer = ops.submitAndAwaitEntry(Operation.<String>of("outer", context -> {
                    context.execute(ops.loggingOperation("step")
                            .withOptions(options -> options.withRollbackAttempts(1))
                            .withRollback(rollbackContext ->
                                    ops.executor.execute(Operation.of("cleanup", nestedContext -> {
                                        String result = ops.blockUntilReleased();
                                        wasCancelled.set(nestedContext.isCancelled());
                                        return result;
                                    }))));
                    throw new IllegalStateException("first attempt");
                })
                .withOptions(options -> options.withRetries(1, Duration.ZERO)));
        assertThat(outer.cancel("no longer needed")).isTrue();
        assertThatThrownBy(outer::await).isInstanceOf(OperationCancelledException.class);
        ops.release();
        assertThat(awaitReport(outer).rollbackFailed()).isFalse();
        assertThat(wasCancelled).isFalse();
        assertThat(ops.log).containsExactly("step");
    }

    @Test
    void rollbackBeforeRetryCanRunOperations() throws Exception {
        OperationHandle<Integer> outer = ops.executor.submit(Operation.of("outer", context -> {
                    context.execute(ops.loggingOperation("step")
                            .withRollback(rollbackContext -> ops.executor.execute(ops.loggingOperation("undo step"))));
                    if (context.attempt() == 1) {
                        throw new IllegalStateException("first attempt");
                    }
                    return context.attempt();
                })
                .withOptions(options -> options.withRetries(1, Duration.ZERO).withRollbackAttempts(1))
                .withTimeout(null));
        while (!outer.result().isDone()) {
            ops.time.advance(Duration.ZERO);
        }
        assertThat(outer.await()).isEqualTo(2);
        assertThat(awaitReport(outer).rollbackFailed()).isFalse();
        assertThat(ops.log).containsExactly("step", "undo step", "step");
    }

    @Test
    void slotIsHeldUntilWorkStartedByRollbackEnds() throws Exception {
        CompletableFuture<String> stage = new CompletableFuture<>();
        Thread caller = new Thread(() -> {
            try {
                ops.executor.start(failingOperation("outer").withRollback(rollbackContext -> {
                    ops.executor.start(
                            Operation.ofAsync("nested", context -> stage).withTimeout(null));
                    ops.signalEntry();
                }));
            } catch (InterruptedException unexpected) {
                throw new IllegalStateException(unexpected);
            }
        });
        caller.start();
        ops.awaitEntry();
        while (caller.isAlive() && caller.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        assertThat(caller.isAlive()).isTrue();
        OperationHandle<Boolean> next = ops.executor.submit(ops.loggingOperation("next"));
        assertThat(next.state()).isEqualTo(OperationState.QUEUED);
        stage.complete("done");
        assertThat(next.await()).isTrue();
    }

    @Test
    void rollbackTimeoutCancelsOperationsItStarted() throws Exception {
        CompletableFuture<String> stage = new CompletableFuture<>();
        OperationHandle<String> outer = ops.submitAndAwaitEntry(failingOperation("outer")
                .withRollback(rollbackContext -> {
                    ops.executor.start(Operation.ofAsync("nested", context -> {
                                context.onCancel(() -> stage.completeExceptionally(context.cancellation()));
                                return stage;
                            })
                            .withTimeout(null));
                    ops.signalEntry();
                })
                .withOptions(options -> options.withRollbackTimeout(SECOND)));
        ops.time.advance(SECOND);
        assertThat(awaitReport(outer).rollbacks())
                .singleElement()
                .satisfies(rollback -> assertThat(rollback.timedOut()).isTrue());
        assertThat(stage).isCompletedExceptionally();
    }

    @Test
    void timeoutAppliesToOperationInsideRollback() throws Exception {
        OperationHandle<String> outer = ops.submitAndAwaitEntry(failingOperation("outer")
                .withRollback(rollbackContext ->
                        ops.executor.execute(Operation.of("nested", context -> ops.blockUntilInterrupted())
                                .withTimeout(SECOND)))
                .withOptions(options -> options.withRollbackAttempts(1)));
        ops.time.advance(SECOND);
        assertThat(awaitReport(outer).rollbacks()).singleElement().satisfies(rollback -> {
            assertThat(rollback.failure()).isInstanceOf(OperationTimeoutException.class);
            assertThat(rollback.timedOut()).isFalse();
        });
    }
}
