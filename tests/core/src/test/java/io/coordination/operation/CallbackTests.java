package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests application callbacks that run when an operation completes. A callback may block without delaying other work.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CallbackTests {

    /** A pool with one thread per concurrent operation, which is the documented requirement for workers. */
    private final ExecutorService worker = Executors.newFixedThreadPool(1);

    private final OperationsUnderTest ops = new OperationsUnderTest(oneSlot().workers(worker));
    private final CountDownLatch release = new CountDownLatch(1);

    @AfterEach
    void close() {
        release.countDown();
        ops.close();
        worker.shutdown();
    }

    private void block() {
        try {
            release.await();
        } catch (InterruptedException unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    private static <T> T awaitResult(CompletableFuture<T> future) throws Exception {
        return future.get(30, TimeUnit.SECONDS);
    }

    @Test
    void resultCallbackCanWaitForSettlement() throws Exception {
        OperationHandle<String> handle = ops.occupySlot();
        CompletableFuture<OperationReport> settled = handle.settled();
        CompletableFuture<OperationOutcome> outcomeFromJoin =
                handle.result().thenApply(result -> settled.join().outcome());
        CompletableFuture<OperationOutcome> outcomeFromStage = handle.result()
                .thenApply(result -> settled.thenApply(OperationReport::outcome).join());
        ops.release();
        assertThat(awaitResult(outcomeFromJoin)).isEqualTo(OperationOutcome.SUCCEEDED);
        assertThat(awaitResult(outcomeFromStage)).isEqualTo(OperationOutcome.SUCCEEDED);
    }

    @Test
    void callbackCanWaitForSkippedDependentOperation() throws Exception {
        ops.occupySlot();
        OperationHandle<Boolean> first =
                ops.executor.submit(ops.loggingOperation("first").withId("first"));
        OperationHandle<Boolean> second = ops.executor.submit(
                ops.loggingOperation("second").withId("second").dependsOn("first"));
        CompletableFuture<Boolean> secondCallback = second.result().exceptionally(skipped -> false);
        CompletableFuture<Boolean> firstCallback = first.result()
                .exceptionally(cancelled ->
                        secondCallback.join() || second.settled().join().outcome() != OperationOutcome.SKIPPED);
        first.cancel("no longer needed");
        assertThat(awaitResult(firstCallback)).isFalse();
    }

    @Test
    void nextOperationDoesNotWaitForCallbacks() throws Exception {
        OperationHandle<String> failing = ops.submitAndAwaitEntry(Operation.<String>of("fails", context -> {
                    ops.signalEntry();
                    ops.awaitRelease();
                    throw new IllegalStateException("broken");
                })
                .withId("fails"));
        OperationHandle<Boolean> skipped =
                ops.executor.submit(ops.loggingOperation("skipped").dependsOn("fails"));
        OperationHandle<Boolean> next = ops.executor.submit(ops.loggingOperation("next"));
        CompletableFuture<?> failedCallback = failing.result().whenComplete((result, failure) -> block());
        CompletableFuture<?> skippedCallback = skipped.result().whenComplete((result, failure) -> block());
        ops.release();
        assertThat(next.await()).isTrue();
        assertThat(failedCallback).isNotDone();
        assertThat(skippedCallback).isNotDone();
    }

    @Test
    void timeoutCallbacksRunWhileOnlyWorkerIsBlocked() throws Exception {
        CompletableFuture<String> action = new CompletableFuture<>();
        OperationHandle<String> handle = ops.submitAndAwaitEntry(Operation.of("stuck", context -> {
                    context.onCancel(() -> action.complete("cancel callback ran"));
                    return ops.blockUntilReleased();
                })
                .withTimeout(SECOND));
        CompletableFuture<String> stage = handle.result().exceptionally(failure -> "notified");
        ops.time.advance(SECOND);
        assertThat(awaitResult(action)).isEqualTo("cancel callback ran");
        assertThat(awaitResult(stage)).isEqualTo("notified");
    }

    @Test
    void callbacksDoNotBlockTheTimer() throws Exception {
        OperationHandle<String> handle = ops.submitAndAwaitEntry(
                Operation.of("stuck", context -> ops.blockUntilReleased()).withTimeout(SECOND));
        // The operation's futures are not aware of stages that depend on several futures.
        CompletableFuture<?> all = CompletableFuture.allOf(handle.result(), handle.settled());
        CompletableFuture<?> any = CompletableFuture.anyOf(handle.result()).whenComplete((result, failure) -> block());
        // Time advances on this thread.
        ops.time.advance(SECOND);
        assertThatThrownBy(handle::await).isInstanceOf(OperationTimeoutException.class);
        assertThat(any).isNotDone();
        ops.release();
        assertThat(awaitReport(handle).late()).isTrue();
        assertThatThrownBy(() -> awaitResult(all)).hasCauseInstanceOf(OperationTimeoutException.class);
    }
}
