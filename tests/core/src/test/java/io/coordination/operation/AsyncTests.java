package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests operations that complete when a stage completes. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AsyncTests {

    private final CompletableFuture<String> stage = new CompletableFuture<>();
    private OperationsUnderTest ops = new OperationsUnderTest();

    @AfterEach
    void close() {
        stage.complete("cleanup");
        ops.close();
    }

    private Operation<String> operationReturning(CompletionStage<String> returnedStage) {
        return Operation.ofAsync("async", context -> {
            ops.signalEntry();
            return returnedStage;
        });
    }

    @Test
    void startReturnsOnceBodyHasReturnedItsStage() throws Exception {
        OperationHandle<String> handle = ops.executor.start(operationReturning(stage));
        assertThat(handle.state()).isEqualTo(OperationState.RUNNING);
        OperationHandle<Boolean> next = ops.executor.submit(ops.loggingOperation("next"));
        assertThat(next.state()).isEqualTo(OperationState.QUEUED);
        Thread otherThread = new Thread(() -> stage.complete("done"));
        otherThread.start();
        assertThat(handle.await()).isEqualTo("done");
        assertThat(next.await()).isTrue();
        otherThread.join();
    }

    @Test
    void alreadyCompletedStageIsSupported() throws Exception {
        assertThat(ops.executor.execute(operationReturning(CompletableFuture.completedFuture("done"))))
                .isEqualTo("done");
        assertThatThrownBy(() -> ops.executor.execute(
                        operationReturning(CompletableFuture.failedFuture(new IllegalStateException("broken")))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("broken");
    }

    @Test
    void stageFailureIsReportedUnwrapped() throws Exception {
        OperationHandle<String> handle = ops.submitAndAwaitEntry(operationReturning(stage.thenApply(result -> result))
                .withRollback(rollbackContext ->
                        ops.log.add("undone " + rollbackContext.cause().getMessage())));
        stage.completeExceptionally(new CompletionException(new IOException("checked")));
        assertThatThrownBy(handle::await)
                .isInstanceOf(OperationFailedException.class)
                .hasCauseInstanceOf(IOException.class);
        assertThat(awaitReport(handle).failure()).isInstanceOf(IOException.class);
        assertThat(ops.log).containsExactly("undone checked");
    }

    @Test
    void nullOrBrokenStageFailsTheOperation() throws Exception {
        assertThatThrownBy(() -> ops.executor.execute(operationReturning(nullStage())))
                .isInstanceOf(NullPointerException.class)
                .hasMessageContaining("async");
        CompletableFuture<String> brokenStage = new CompletableFuture<>() {
            @Override
            public CompletableFuture<String> whenComplete(BiConsumer<? super String, ? super Throwable> action) {
                throw new IllegalStateException("callbacks are not supported");
            }
        };
        assertThatThrownBy(() -> ops.executor.execute(operationReturning(brokenStage)
                        .withRollback(rollbackContext -> ops.log.add("undone " + rollbackContext.body()))))
                .hasMessage("callbacks are not supported");
        assertThat(ops.log).containsExactly("undone FAILED");
        assertThat(ops.executor.execute(ops.loggingOperation("next"))).isTrue();
    }

    @SuppressWarnings("NullAway") // simulates a body that is not null-checked
    private static CompletionStage<String> nullStage() {
        return null;
    }

    @Test
    void duplicateCompletionIsIgnored() throws Exception {
        CompletableFuture<String> doubleCompletingStage = new CompletableFuture<>() {
            @Override
            public CompletableFuture<String> whenComplete(BiConsumer<? super String, ? super Throwable> action) {
                return stage.whenComplete((value, failure) -> {
                    action.accept(value, failure);
                    action.accept("again", null);
                });
            }
        };
        OperationHandle<String> handle = ops.submitAndAwaitEntry(operationReturning(doubleCompletingStage));
        stage.complete("once");
        assertThat(handle.await()).isEqualTo("once");
        assertThat(awaitReport(handle).attempts()).isEqualTo(1);
    }

    @Test
    void timeoutIsReportedWithoutCancelingTheStage() throws Exception {
        OperationHandle<String> handle = ops.submitAndAwaitEntry(operationReturning(stage)
                .withTimeout(SECOND)
                .withRollback(rollbackContext ->
                        ops.log.add("undone " + rollbackContext.reason() + " " + rollbackContext.result())));
        OperationHandle<Boolean> next = ops.executor.submit(ops.loggingOperation("next"));
        ops.time.advance(SECOND);
        assertThatThrownBy(handle::await).isInstanceOf(OperationTimeoutException.class);
        assertThat(stage).isNotDone();
        assertThat(next.state()).isEqualTo(OperationState.QUEUED);
        ops.time.advance(Duration.ofSeconds(5));
        assertThat(handle.state()).isEqualTo(OperationState.ABANDONED);
        stage.complete("late");
        assertThat(awaitReport(handle).late()).isTrue();
        assertThat(next.await()).isTrue();
        assertThat(ops.log).containsExactly("undone TIMED_OUT late", "next");
    }

    @Test
    void eachAttemptHasItsOwnStage() throws Exception {
        OperationHandle<String> handle = ops.executor.submit(Operation.ofAsync(
                        "async",
                        context -> context.attempt() == 1
                                ? CompletableFuture.<String>failedFuture(new IllegalStateException("first"))
                                : stage.thenApply(result -> result + " in attempt " + context.attempt()))
                .withOptions(options -> options.withRetries(1, Duration.ZERO)));
        stage.complete("done");
        while (!handle.result().isDone()) {
            ops.time.advance(Duration.ZERO);
        }
        assertThat(handle.await()).isEqualTo("done in attempt 2");
    }

    @Test
    void operationIsCurrentUntilItReturnsItsStage() throws Exception {
        OperationHandle<String> handle = ops.executor.start(Operation.ofAsync("async", context -> {
            ops.log.add(ops.executor.current().orElseThrow().name());
            return stage;
        }));
        assertThat(ops.executor.current()).isEmpty();
        CompletableFuture<Void> notified = handle.result()
                .thenRun(() -> ops.log.add("notified " + ops.executor.current().isPresent()));
        stage.complete("done");
        notified.get(30, TimeUnit.SECONDS);
        assertThat(ops.log).containsExactly("async", "notified false");
    }

    @Test
    void nestedOperationOnOtherThreadRollsBackWithParent() throws Exception {
        CompletableFuture<OperationContext> entered = new CompletableFuture<>();
        OperationHandle<String> handle = ops.executor.submit(Operation.ofAsync("async", context -> {
            entered.complete(context);
            return stage;
        }));
        OperationContext context = entered.get(30, TimeUnit.SECONDS);
        context.execute(ops.loggingOperation("nested").withRollback(rollbackContext -> ops.log.add("undo nested")));
        stage.completeExceptionally(new IllegalStateException("broken"));
        assertThatThrownBy(handle::await).hasMessage("broken");
        assertThat(ops.log).containsExactly("nested", "undo nested");
    }

    @Test
    void outerOperationAwaitsNestedAsyncOperation() throws Exception {
        OperationHandle<String> outer = ops.submitAndAwaitEntry(Operation.of("outer", context -> {
            context.start(operationReturning(stage));
            return "left";
        }));
        OperationHandle<Boolean> next = ops.executor.submit(ops.loggingOperation("next"));
        while (ops.executor.operations().stream().anyMatch(status -> status.thread() != null)) {
            Thread.onSpinWait();
        }
        assertThat(outer.state()).isEqualTo(OperationState.RUNNING);
        assertThat(next.state()).isEqualTo(OperationState.QUEUED);
        stage.complete("done");
        assertThat(outer.await()).isEqualTo("left");
        assertThat(next.await()).isTrue();
    }
}
