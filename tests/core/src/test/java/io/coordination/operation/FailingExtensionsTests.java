package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.OperationSurroundings.Scope;
import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that operations continue when the executor's workers, observers or hooks fail. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FailingExtensionsTests {

    private final List<String> log = Collections.synchronizedList(new ArrayList<>());

    @Test
    void operationFailsIfWorkerPoolRejectsIt() throws Exception {
        try (AtomicOperationExecutor executor = oneSlot()
                .workers(task -> {
                    throw new RejectedExecutionException("closed");
                })
                .build()) {
            OperationHandle<?> handle = executor.submit(
                    Operation.of("never", context -> log.add("never")).withRollback(context -> log.add("undone")));
            assertThatThrownBy(handle::await).isInstanceOf(RejectedExecutionException.class);
            OperationReport report = handle.settled().get();
            assertThat(report.outcome()).isEqualTo(OperationOutcome.FAILED);
            assertThat(report.body()).isEqualTo(BodyOutcome.NOT_STARTED);
            assertThat(executor.<String>execute(Operation.of("here", context -> "on the caller")))
                    .isEqualTo("on the caller");
            assertThat(log).isEmpty();
        }
    }

    @Test
    void rejectionOfLongQueueDoesNotOverflowStack() throws Exception {
        try (AtomicOperationExecutor executor = oneSlot()
                .queueCapacity(20_000)
                .workers(task -> {
                    throw new RejectedExecutionException("closed");
                })
                .build()) {
            List<OperationHandle<?>> handles = new ArrayList<>();
            executor.execute(Operation.of(
                    "occupies",
                    context -> handles.addAll(executor.submitAll(IntStream.range(0, 10_000)
                            .mapToObj(i -> Operation.of("never", queuedContext -> log.add("never")))
                            .toList()))));
            for (OperationHandle<?> handle : handles) {
                assertThat(handle.settled().get().outcome()).isEqualTo(OperationOutcome.FAILED);
            }
            assertThat(log).isEmpty();
        }
    }

    @Test
    void failingObserversAndHooksDoNotAffectOperations() throws Exception {
        Surrounding failingSurrounding = new Surrounding() {
            @Override
            public Scope enter() {
                if (log.size() % 2 == 0) {
                    throw new IllegalStateException("broken");
                }
                return () -> {
                    throw new IllegalStateException("broken");
                };
            }

            @Override
            public void ended(OperationReport report) {
                throw new IllegalStateException("broken");
            }
        };
        AtomicInteger created = new AtomicInteger();
        AtomicInteger notified = new AtomicInteger();
        try (AtomicOperationExecutor executor = oneSlot()
                .observer(new OperationObserver() {
                    @Override
                    public void settled(OperationReport report) {
                        throw new IllegalStateException("broken");
                    }
                })
                .observer(new OperationObserver() {
                    @Override
                    public void settled(OperationReport report) {
                        notified.incrementAndGet();
                    }
                })
                .surroundings((id, operation) -> {
                    if (created.getAndIncrement() % 3 == 0) {
                        throw new IllegalStateException("broken");
                    }
                    return failingSurrounding;
                })
                .build()) {
            for (int i = 0; i < 9; i++) {
                assertThatThrownBy(() -> executor.execute(Operation.<String>of("fails", context -> {
                                    log.add("body");
                                    throw new IllegalArgumentException("expected");
                                })
                                .withRollback(context -> log.add("undone"))))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessage("expected");
                log.add("returned");
            }
            assertThat(log).hasSize(27);
            assertThat(notified).hasValue(9);
            assertThat(executor.counts().running()).isZero();
        }
    }

    @Test
    void cancelCallbacksRunOnceEvenIfOneFails() throws Exception {
        try (AtomicOperationExecutor executor = oneSlot().build()) {
            CountDownLatch started = new CountDownLatch(1);
            CompletableFuture<String> first = new CompletableFuture<>();
            CompletableFuture<String> closed = new CompletableFuture<>();
            OperationHandle<String> handle = executor.submit(Operation.of("reads", context -> {
                        context.onCancel(() -> {
                            log.add("first");
                            first.complete("failed");
                            throw new IllegalStateException("broken");
                        });
                        context.onCancel(() -> closed.complete("closed"));
                        started.countDown();
                        String result = closed.get();
                        context.onCancel(() -> log.add("registered late, runs immediately"));
                        return result;
                    })
                    .withOptions(options -> options.withInterrupt(false)));
            started.await();
            assertThat(handle.cancel("no longer wanted")).isTrue();
            assertThat(handle.cancel("again")).isFalse();
            OperationReport report = handle.settled().get();
            assertThat(report.outcome()).isEqualTo(OperationOutcome.CANCELLED);
            assertThat(report.late()).isTrue();
            first.get();
            assertThat(log).containsExactlyInAnyOrder("first", "registered late, runs immediately");
        }
    }

    @Test
    void stageThatRejectsCallbacksFailsTheOperation() throws Exception {
        try (AtomicOperationExecutor executor = oneSlot().build()) {
            CompletableFuture<String> brokenStage = new CompletableFuture<>() {
                @Override
                public CompletableFuture<String> whenComplete(
                        java.util.function.BiConsumer<? super String, ? super Throwable> action) {
                    throw new UnsupportedOperationException("whenComplete");
                }
            };
            OperationHandle<String> handle = executor.submit(
                    Operation.ofAsync("unfit", context -> brokenStage).withRollback(context -> log.add("undone")));
            assertThatThrownBy(handle::await).hasMessage("whenComplete");
            assertThat(log).containsExactly("undone");
            assertThat(executor.<Integer>execute(Operation.of("next", context -> 1)))
                    .isEqualTo(1);
        }
    }

    @Test
    void bodyRacingWithTimeoutHasOneOutcome() throws Exception {
        ExecutorService clockThread = Executors.newSingleThreadExecutor();
        VirtualTime time = new VirtualTime();
        try (AtomicOperationExecutor executor =
                oneSlot().timeSource(time).scheduler(time).build()) {
            int timeoutCount = 0;
            for (int round = 0; round < 1_000; round++) {
                AtomicInteger rollbackCount = new AtomicInteger();
                CountDownLatch started = new CountDownLatch(1);
                CountDownLatch proceed = new CountDownLatch(1);
                OperationHandle<String> handle = executor.submit(Operation.of("races", context -> {
                            started.countDown();
                            proceed.await();
                            return "in time";
                        })
                        .withTimeout(Duration.ofSeconds(1))
                        .withRollback(context -> rollbackCount.incrementAndGet()));
                started.await();
                Future<?> clockAdvance = clockThread.submit(() -> time.advance(Duration.ofSeconds(1)));
                proceed.countDown();
                OperationReport report = handle.settled().get(20, TimeUnit.SECONDS);
                clockAdvance.get();
                boolean timedOut = report.outcome() == OperationOutcome.TIMED_OUT;
                timeoutCount += timedOut ? 1 : 0;
                assertThat(handle.result().isCompletedExceptionally()).isEqualTo(timedOut);
                assertThat(rollbackCount).hasValue(timedOut ? 1 : 0);
                assertThat(executor.<Boolean>submit(Operation.of("next", context -> Thread.interrupted()))
                                .await())
                        .as("an interrupt must not leak into the next operation")
                        .isFalse();
            }
            System.out.println("timeouts that fired before the body returned: " + timeoutCount + " of 1000");
        } finally {
            clockThread.shutdown();
        }
    }
}
