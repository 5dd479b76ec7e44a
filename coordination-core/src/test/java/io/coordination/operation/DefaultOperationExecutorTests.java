package io.coordination.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.OperationRejectedException.Reason;
import io.coordination.time.Moment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DefaultOperationExecutorTests {

    private final AtomicOperationExecutor executor =
            new OperationExecutorBuilder().concurrency(1).build();
    private final List<String> log = Collections.synchronizedList(new ArrayList<>());

    @AfterEach
    void close() {
        executor.close();
    }

    @Test
    void executeRunsOnCallingThread() throws Exception {
        Thread caller = Thread.currentThread();
        Thread body = executor.execute(Operation.of("currentThread", context -> Thread.currentThread()));
        assertThat(body).isSameAs(caller);
    }

    @Test
    void submitRunsOnWorkerThread() throws Exception {
        OperationHandle<Thread> handle =
                executor.submit(Operation.of("currentThread", context -> Thread.currentThread()));
        assertThat(handle.await()).isNotSameAs(Thread.currentThread());
        OperationReport report = handle.settled().get(10, TimeUnit.SECONDS);
        assertThat(report.outcome()).isEqualTo(OperationOutcome.SUCCEEDED);
        assertThat(report.body()).isEqualTo(BodyOutcome.SUCCEEDED);
        assertThat(report.attempts()).isEqualTo(1);
    }

    @Test
    void rethrowsBodyExceptionAfterRollback() {
        assertThatThrownBy(() -> executor.execute(Operation.<String>of("fails", context -> {
                            throw new IllegalArgumentException("no");
                        })
                        .withRollback(context -> log.add(context.body() + " " + context.cause()))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("no");
        assertThat(log).containsExactly("FAILED java.lang.IllegalArgumentException: no");
        assertThatThrownBy(() -> executor.execute(Operation.of("fails", context -> {
                    throw new IOException("checked");
                })))
                .isInstanceOf(OperationFailedException.class)
                .hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(() -> executor.execute(Operation.of("fails", context -> {
                    throw new StackOverflowError();
                })))
                .isInstanceOf(StackOverflowError.class);
    }

    @Test
    void rollsBackNestedOperationsInReverseOrder() {
        assertThatThrownBy(() -> executor.execute(Operation.of("outer", outer -> {
                            for (int i = 0; i < 3; i++) {
                                int number = i;
                                executor.execute(Operation.of("step", context -> number)
                                        .withRollback(context -> log.add("undo " + context.result())));
                            }
                            throw new IllegalStateException("late");
                        })
                        .withRollback(context -> log.add("undo outer"))))
                .hasMessage("late");
        assertThat(log).containsExactly("undo outer", "undo 2", "undo 1", "undo 0");
    }

    @Test
    void nestedOperationsShareOneExecutionSlot() throws Exception {
        assertThat(executor.execute(nestedOperation(10))).isEqualTo(10);
    }

    private Operation<Integer> nestedOperation(int levels) {
        return Operation.of("level", context -> levels == 0 ? 0 : executor.execute(nestedOperation(levels - 1)) + 1);
    }

    @Test
    void timeoutIsReportedImmediatelyButRollbackWaitsForBody() throws Exception {
        // The clock does not advance until the body has started
        AtomicLong micros = new AtomicLong();
        try (AtomicOperationExecutor timedExecutor = new OperationExecutorBuilder()
                .concurrency(1)
                .timeSource(() -> new Moment(1_000 * micros.get(), micros.get()))
                .build()) {
            CountDownLatch started = new CountDownLatch(1);
            CountDownLatch release = new CountDownLatch(1);
            AtomicBoolean inside = new AtomicBoolean();
            OperationHandle<Void> handle = timedExecutor.submit(Operation.<Void>of("slow", context -> {
                        inside.set(true);
                        started.countDown();
                        awaitUninterruptibly(release);
                        inside.set(false);
                        return null;
                    })
                    .withTimeout(Duration.ofMillis(10))
                    .withRollback(context -> log.add("inside " + inside.get() + " " + context.body())));
            started.await();
            micros.set(10_000);
            assertThatThrownBy(handle::await)
                    .isInstanceOf(OperationTimeoutException.class)
                    .hasMessageContaining("slow");
            assertThat(inside).isTrue();
            assertThat(handle.settled()).isNotDone();
            OperationHandle<String> next = timedExecutor.submit(Operation.of("next", context -> "next"));
            assertThat(next.state()).isEqualTo(OperationState.QUEUED);
            release.countDown();
            OperationReport report = handle.settled().get(10, TimeUnit.SECONDS);
            assertThat(report.late()).isTrue();
            assertThat(log).containsExactly("inside false SUCCEEDED");
            assertThat(next.await()).isEqualTo("next");
        }
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        while (true) {
            try {
                latch.await();
                return;
            } catch (InterruptedException ignored) {
                // Ignoring the interrupt is the point of the test
            }
        }
    }

    @Test
    void waitingOperationYieldsItsExecutionSlot() throws Exception {
        String result = executor.execute(Operation.of("outer", context -> {
            OperationHandle<String> inner =
                    executor.submit(Operation.of("inner", inside -> "inner").withId("a"));
            OperationHandle<String> second = executor.submit(
                    Operation.of("second", inside -> inner.result().join() + " second")
                            .dependsOn("a"));
            return second.result().get();
        }));
        assertThat(result).isEqualTo("inner second");
    }

    @Test
    void operationWaitingForItselfIsADeadlock() throws Exception {
        CompletableFuture<OperationHandle<Object>> self = new CompletableFuture<>();
        OperationHandle<Object> handle = executor.submit(
                Operation.of("self", context -> self.get().await()).withId("me"));
        self.complete(handle);
        assertThatThrownBy(handle::await)
                .isInstanceOf(OperationDeadlockException.class)
                .hasMessageContaining("me -> me");
    }

    @Test
    void dependencyCycleIsRejected() {
        assertThatThrownBy(() -> executor.submitAll(List.of(
                        Operation.of("a", context -> 1).withId("a").dependsOn("b"),
                        Operation.of("b", context -> 1).withId("b").dependsOn("c"),
                        Operation.of("c", context -> 1).withId("c").dependsOn("a"))))
                .isInstanceOfSatisfying(OperationRejectedException.class, rejection -> {
                    assertThat(rejection.reason()).isEqualTo(Reason.CYCLE);
                    assertThat(rejection.path()).containsExactly("a", "b", "c", "a");
                });
    }

    @Test
    void retriesBeforeRollingBack() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        int result = executor.execute(Operation.of("flaky", context -> {
                    if (attempts.incrementAndGet() < 3) {
                        throw new IllegalStateException("attempt " + context.attempt());
                    }
                    return attempts.get();
                })
                .withOptions(options -> options.withRetries(2, Duration.ofMillis(1)))
                .withRollback(context -> log.add("undone")));
        assertThat(result).isEqualTo(3);
        assertThat(log).isEmpty();
    }

    @Test
    void asyncOperationHoldsSlotUntilStageCompletes() throws Exception {
        CompletableFuture<String> stage = new CompletableFuture<>();
        OperationHandle<String> async = executor.submit(Operation.ofAsync("async", context -> stage));
        OperationHandle<String> next = executor.submit(Operation.of("next", context -> "next"));
        assertThat(next.state()).isEqualTo(OperationState.QUEUED);
        stage.complete("done");
        assertThat(async.await()).isEqualTo("done");
        assertThat(next.await()).isEqualTo("next");
    }

    @Test
    void dependentsOfFailedOperationAreSkipped() {
        OperationHandle<?> first;
        CountDownLatch proceed = new CountDownLatch(1);
        first = executor.submit(Operation.of("a", context -> {
                    proceed.await();
                    throw new IllegalStateException("broken");
                })
                .withId("a"));
        executor.submit(Operation.of("b", context -> log.add("b")).withId("b").dependsOn("a"));
        OperationHandle<?> last = executor.submit(
                Operation.of("c", context -> log.add("c")).withId("c").dependsOn("b"));
        proceed.countDown();
        assertThatThrownBy(first::await).hasMessage("broken");
        assertThatThrownBy(last::await)
                .isInstanceOfSatisfying(
                        DependencyFailedException.class,
                        skipped -> assertThat(skipped.path()).containsExactly("c", "b", "a"))
                .hasRootCauseMessage("broken");
        assertThat(log).isEmpty();
    }

    @Test
    void submittedOperationsNeverOverlap() throws Exception {
        AtomicInteger inside = new AtomicInteger();
        AtomicInteger maxConcurrent = new AtomicInteger();
        List<OperationHandle<?>> handles = new ArrayList<>();
        // The queue has capacity for all of them, however slow the workers are
        for (int i = 0; i < 900; i++) {
            handles.add(executor.submit(Operation.of("one", context -> {
                maxConcurrent.accumulateAndGet(inside.incrementAndGet(), Math::max);
                return inside.decrementAndGet();
            })));
        }
        for (OperationHandle<?> handle : handles) {
            handle.settled().get(30, TimeUnit.SECONDS);
        }
        assertThat(maxConcurrent).hasValue(1);
        assertThat(executor.counts().running()).isZero();
    }

    @Test
    void shutdownCompletesAfterLastOperation() throws Exception {
        CountDownLatch proceed = new CountDownLatch(1);
        OperationHandle<?> running = executor.submit(Operation.of("running", context -> {
            proceed.await();
            return 1;
        }));
        OperationHandle<?> queued = executor.submit(Operation.of("queued", context -> 1));
        OperationHandle<?> critical =
                executor.submit(Operation.of("critical", context -> 1).withPriority(Priority.CRITICAL));
        CompletableFuture<?> termination = executor.shutDown();
        assertThat(termination).isNotDone();
        assertThatThrownBy(() -> executor.submit(Operation.of("late", context -> 1)))
                .isInstanceOfSatisfying(
                        OperationRejectedException.class,
                        rejection -> assertThat(rejection.reason()).isEqualTo(Reason.SHUT_DOWN));
        assertThatThrownBy(queued::await).isInstanceOf(OperationCancelledException.class);
        assertThatThrownBy(queued.result()::join).isInstanceOf(OperationCancelledException.class);
        assertThatThrownBy(() -> queued.result().getNow(null)).isInstanceOf(OperationCancelledException.class);
        assertThatThrownBy(() -> queued.result().get(1, TimeUnit.SECONDS))
                .isInstanceOf(OperationCancelledException.class);
        proceed.countDown();
        termination.get(10, TimeUnit.SECONDS);
        assertThat(running.await()).isEqualTo(1);
        assertThat(critical.await()).isEqualTo(1);
    }

    @Test
    void groupRunsMembersInDependencyOrder() throws Exception {
        executor.execute(Operation.group(
                "group",
                List.of(
                        Operation.of("c", context -> log.add("c")).withId("c").dependsOn("b"),
                        Operation.of("b", context -> log.add("b")).withId("b").dependsOn("a"),
                        Operation.of("a", context -> log.add("a")).withId("a"))));
        assertThat(log).containsExactly("a", "b", "c");
    }

    @Test
    void waitingForDependentOfNestedOperationIsADeadlock() {
        assertThatThrownBy(() -> executor.execute(Operation.of("outer", context -> {
                            executor.execute(Operation.of("inner", inside -> 1).withId("inner"));
                            return executor.submit(
                                            Operation.of("after", inside -> 2).dependsOn("inner"))
                                    .await();
                        })
                        .withId("outer")))
                .isInstanceOf(OperationDeadlockException.class);
    }

    @Test
    void idleExecutorShutsDownImmediately() throws Exception {
        executor.shutDown().get(10, TimeUnit.SECONDS);
    }
}
