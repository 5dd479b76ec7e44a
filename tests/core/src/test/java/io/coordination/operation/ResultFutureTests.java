package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the futures of a handle, which only the executor can complete. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ResultFutureTests {

    private OperationsUnderTest ops = new OperationsUnderTest();

    @AfterEach
    void close() {
        ops.close();
    }

    @Test
    void callersCannotCompleteTheFuture() throws Exception {
        OperationHandle<String> handle = ops.occupySlot();
        List<Consumer<CompletableFuture<String>>> attempts = List.of(
                future -> future.complete("forged"),
                future -> future.completeExceptionally(new IllegalStateException("forged")),
                future -> future.completeAsync(() -> "forged", Runnable::run),
                future -> future.completeAsync(() -> "forged"),
                future -> future.obtrudeValue("forged"),
                future -> future.obtrudeException(new IllegalStateException("forged")));
        for (Consumer<CompletableFuture<String>> attempt : attempts) {
            assertThatThrownBy(() -> attempt.accept(handle.result()))
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining("copy()");
        }
        ops.release();
        assertThat(handle.await()).isEqualTo("done");
    }

    @Test
    void copyCanBeCompletedIndependently() throws Exception {
        OperationHandle<String> handle = ops.occupySlot();
        CompletableFuture<String> copy = handle.result().copy();
        assertThat(copy.complete("mine")).isTrue();
        assertThat(handle.result()).isNotDone();
    }

    /** Callers of a method that returns such a future may apply timeouts without knowing about operations. */
    @Test
    void timeoutMethodsApplyToACopy() throws Exception {
        OperationHandle<String> handle = ops.occupySlot();
        CompletableFuture<String> withFallback = handle.result().completeOnTimeout("fallback", 1, TimeUnit.NANOSECONDS);
        assertThat(withFallback.get(30, TimeUnit.SECONDS)).isEqualTo("fallback");
        CompletableFuture<String> late = handle.result().orTimeout(1, TimeUnit.NANOSECONDS);
        assertThatThrownBy(() -> late.get(30, TimeUnit.SECONDS)).hasCauseInstanceOf(TimeoutException.class);
        CompletableFuture<String> inTime = handle.result().orTimeout(30, TimeUnit.SECONDS);
        assertThat(handle.result()).isNotDone();
        ops.release();
        assertThat(inTime.get(30, TimeUnit.SECONDS)).isEqualTo("done");
    }

    @Test
    void waitersAreNotifiedWithoutRunningCallbacks() throws Exception {
        Queue<Runnable> callbacks = new ConcurrentLinkedQueue<>();
        ops = new OperationsUnderTest(oneSlot().callbacks(callbacks::add));
        OperationHandle<String> handle = ops.submitAndAwaitEntry(
                Operation.of("slow", context -> ops.blockUntilReleased()).withTimeout(OperationsUnderTest.SECOND));
        CompletableFuture<String> stage = handle.result().thenApply(result -> result);
        ops.time.advance(OperationsUnderTest.SECOND);
        assertThat(handle.result()).isCompletedExceptionally();
        ops.release();
        awaitReport(handle);
        assertThat(stage).isNotDone();
        assertThat(handle.result().state()).isNotEqualTo(Future.State.RUNNING);
        while (!callbacks.isEmpty()) {
            callbacks.remove().run();
        }
        assertThat(stage).isCompletedExceptionally();
    }

    @Test
    void resultNowAndExceptionNowReflectTheState() throws Exception {
        ResultFuture<String> done = (ResultFuture<String>) ops.occupySlot().result();
        ResultFuture<Object> failed = (ResultFuture<Object>) ops.executor
                .submit(Operation.of("fails", context -> {
                    throw new IllegalStateException("broken");
                }))
                .result();
        assertThatThrownBy(done::resultNow).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(failed::exceptionNow).isInstanceOf(IllegalStateException.class);
        ops.release();
        assertThat(done.join()).isEqualTo(done.resultNow()).isEqualTo("done");
        assertThatThrownBy(failed::join).hasCause(failed.exceptionNow());
        assertThatThrownBy(failed::resultNow).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(done::exceptionNow).isInstanceOf(IllegalStateException.class);
    }
}
