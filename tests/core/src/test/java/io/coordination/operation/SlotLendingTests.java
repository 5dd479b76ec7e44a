package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests an operation that lends its execution slot to an operation that it waits for. The lender continues only once
 * the slot has been returned.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SlotLendingTests {

    private final VirtualTime time = new VirtualTime();
    private final AtomicOperationExecutor executor =
            oneSlot().timeSource(time).scheduler(time).build();
    private final List<String> log = Collections.synchronizedList(new ArrayList<>());
    private final CompletableFuture<String> stage = new CompletableFuture<>();
    private final CountDownLatch started = new CountDownLatch(1);

    @AfterEach
    void close() {
        stage.complete("cleanup");
        executor.close();
    }

    private OperationHandle<String> submitAsync() {
        return executor.submit(Operation.ofAsync("async", context -> {
                    started.countDown();
                    return stage.whenComplete((result, failure) -> log.add("async is done"));
                })
                .withId("async")
                .withKey("key"));
    }

    @Test
    void asyncOperationKeepsBorrowedSlot() throws Exception {
        OperationHandle<String> outer = executor.submit(Operation.of("outer", context -> {
            OperationHandle<String> async = submitAsync();
            OperationHandle<Boolean> other = executor.submit(Operation.of("other", innerContext -> log.add("other")));
            executor.submit(
                    Operation.of("last", innerContext -> log.add("last")).withId("last"));
            // Depends on "last" and "async", so that the execution slot is lent to each of them, starting with the
            // asynchronous operation
            OperationHandle<Boolean> both = executor.submit(
                    Operation.of("both", innerContext -> log.add("both")).dependsOn("last", "async"));
            both.await();
            other.await();
            return async.await();
        }));
        started.await();
        assertNothingElseRuns(outer);
        stage.complete("done");
        assertThat(outer.await()).isEqualTo("done");
        assertThat(log).startsWith("async is done").endsWith("other");
    }

    @Test
    void timedOutWaitResumesOnlyAfterBorrowerFinishes() throws Exception {
        OperationHandle<?> outer = executor.submit(Operation.of("outer", context -> {
            OperationHandle<String> async = submitAsync();
            try {
                async.result().get(10, TimeUnit.SECONDS);
            } catch (TimeoutException timeout) {
                log.add("gave up");
            }
            return context.execute(
                    Operation.of("nested", innerContext -> log.add("nested")).withKey("key"));
        }));
        OperationHandle<?> next = executor.submit(Operation.of("next", context -> log.add("next")));
        started.await();
        time.advance(Duration.ofSeconds(11));
        assertNothingElseRuns(outer);
        stage.complete("done");
        outer.settled().get();
        next.settled().get();
        assertThat(log).containsExactly("async is done", "nested", "next");
    }

    @Test
    void cancelledWaitLeavesSlotWithBorrower() throws Exception {
        OperationHandle<?> outer =
                executor.submit(Operation.of("outer", context -> submitAsync().await()));
        OperationHandle<?> next = executor.submit(Operation.of("next", context -> log.add("next")));
        started.await();
        assertThat(outer.cancel("no longer wanted")).isTrue();
        assertThatThrownBy(outer::await).isInstanceOf(OperationCancelledException.class);
        assertNothingElseRuns(outer);
        stage.complete("done");
        next.await();
        assertThat(log).containsExactly("async is done", "next");
    }

    @Test
    void bodyIsInterruptedWhileHelperThreadLendsSlot() throws Exception {
        CompletableFuture<String> interruption = new CompletableFuture<>();
        OperationHandle<String> outer = executor.submit(Operation.of("outer", context -> {
            submitAsync();
            Thread helper = new Thread(() -> {
                try {
                    context.execute(
                            Operation.of("nested", innerContext -> "nested").dependsOn("async"));
                } catch (OperationCancelledException | InterruptedException expected) {
                    log.add("never ran");
                }
            });
            helper.start();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException interrupted) {
                interruption.complete("interrupted");
            }
            helper.join();
            return "left";
        }));
        started.await();
        outer.cancel("no longer needed");
        assertThat(interruption.get(30, TimeUnit.SECONDS)).isEqualTo("interrupted");
        stage.complete("done");
        outer.settled().get();
        assertThat(log).containsExactly("async is done", "never ran");
    }

    @Test
    void executeRunsOnCallerThreadWithBorrowedSlot() throws Exception {
        CountDownLatch outerStarted = new CountDownLatch(1);
        CompletableFuture<Thread> executingThread = new CompletableFuture<>();
        OperationHandle<String> outer = executor.submit(Operation.of("outer", context -> {
            outerStarted.countDown();
            while (executor.find("bound").isEmpty()) {
                Thread.onSpinWait();
            }
            executor.find("bound").orElseThrow().result().get();
            return "after";
        }));
        outerStarted.await();
        String bound = executor.execute(Operation.of("bound", context -> {
                    executingThread.complete(Thread.currentThread());
                    return outer.state().name();
                })
                .withId("bound"));
        assertThat(bound).isEqualTo("RUNNING");
        assertThat(executingThread.get()).isSameAs(Thread.currentThread());
        assertThat(outer.await()).isEqualTo("after");
    }

    /**
     * Verifies that no other operation starts. If the execution slot were free, another operation would have taken it
     * immediately.
     */
    private void assertNothingElseRuns(OperationHandle<?> outer) {
        assertThatThrownBy(() -> outer.settled().get(200, TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);
        assertThat(log).isEmpty();
    }
}
