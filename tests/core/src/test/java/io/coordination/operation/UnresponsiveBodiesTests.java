package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.OperationTimeoutException.Phase;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests bodies and rollbacks that ignore requests to stop, in virtual time. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class UnresponsiveBodiesTests {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final VirtualTime time = new VirtualTime();
    private final List<String> log = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch released = new CountDownLatch(1);
    private final CountDownLatch interruptSeen = new CountDownLatch(1);
    private AtomicOperationExecutor executor = build(oneSlot());

    private AtomicOperationExecutor build(OperationExecutorBuilder builder) {
        return builder.timeSource(time).scheduler(time).build();
    }

    @AfterEach
    void close() {
        released.countDown();
        executor.close();
    }

    /** Blocks until the test releases it, ignoring interrupts. */
    private String blockUntilReleased(CountDownLatch entered) {
        entered.countDown();
        while (true) {
            try {
                released.await();
                return "late";
            } catch (InterruptedException ignored) {
                log.add("interrupted");
                interruptSeen.countDown();
            }
        }
    }

    private OperationHandle<String> submitUnresponsive(OperationOptions options) throws InterruptedException {
        CountDownLatch entered = new CountDownLatch(1);
        OperationHandle<String> handle =
                executor.submit(Operation.of("stubborn", context -> blockUntilReleased(entered))
                        .withKey("k")
                        .withOptions(defaults -> options)
                        .withRollback(context -> log.add("undone " + context.reason() + " " + context.result())));
        entered.await();
        return handle;
    }

    @Test
    void bodyIsAbandonedAfterGracePeriodAndUndoneOnExit() throws Exception {
        OperationHandle<String> handle = submitUnresponsive(
                OperationOptions.defaults().withTimeout(SECOND).withCancelGrace(SECOND));
        OperationHandle<String> next = executor.submit(Operation.of("next", context -> "next"));

        time.advance(Duration.ofMillis(999));
        assertThat(handle.result()).isNotDone();
        time.advance(Duration.ofMillis(1));
        assertThatThrownBy(handle::await).isInstanceOfSatisfying(OperationTimeoutException.class, timeout -> {
            assertThat(timeout.phase()).isEqualTo(Phase.RUNNING);
            assertThat(timeout.elapsed()).isEqualTo(SECOND);
        });
        assertThat(handle.state()).isEqualTo(OperationState.RUNNING);
        time.advance(SECOND);
        assertThat(handle.state()).isEqualTo(OperationState.ABANDONED);
        assertThat(executor.counts().abandoned()).isEqualTo(1);
        assertThat(next.state()).isEqualTo(OperationState.QUEUED);
        interruptSeen.await();
        assertThat(log).containsExactly("interrupted");

        released.countDown();
        OperationReport report = handle.settled().get(30, TimeUnit.SECONDS);
        assertThat(report.late()).isTrue();
        assertThat(log).containsExactly("interrupted", "undone TIMED_OUT late");
        assertThat(next.await()).isEqualTo("next");
        assertThat(executor.counts().abandoned()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void slotAndKeyAreHeldAccordingToOnAbandoned(OnAbandoned policy) throws Exception {
        submitUnresponsive(OperationOptions.defaults()
                .withTimeout(SECOND)
                .withCancelGrace(SECOND)
                .withOnAbandoned(policy));
        OperationHandle<String> other = executor.submit(Operation.of("other", context -> "other"));
        OperationHandle<String> sameKey =
                executor.submit(Operation.of("same key", context -> "same").withKey("k"));
        time.advance(Duration.ofSeconds(2));

        if (policy == OnAbandoned.HOLD) {
            assertThat(other.state()).isEqualTo(OperationState.QUEUED);
        } else {
            assertThat(other.await()).isEqualTo("other");
        }
        if (policy == OnAbandoned.RELEASE_ALL) {
            assertThat(sameKey.await()).isEqualTo("same");
        } else {
            assertThat(sameKey.state()).isEqualTo(OperationState.QUEUED);
        }
        released.countDown();
        assertThat(sameKey.await()).isEqualTo("same");
    }

    @Test
    void hangingRollbackKeepsSlotButDoesNotBlockCaller() throws Exception {
        CountDownLatch rollbackStarted = new CountDownLatch(1);
        OperationHandle<String> handle = executor.submit(Operation.<String>of("fails", context -> {
                    throw new IllegalStateException("broken");
                })
                .withOptions(options -> options.withRollbackTimeout(SECOND)
                        .withRollbackAttempts(1)
                        .withCancelGrace(SECOND))
                .withRollback(context -> blockUntilReleased(rollbackStarted)));
        rollbackStarted.await();
        assertThat(handle.result()).isNotDone();
        time.advance(SECOND);
        assertThat(handle.result()).isNotDone();
        time.advance(SECOND);
        assertThatThrownBy(handle::await).hasMessage("broken");
        assertThat(handle.settled()).isNotDone();
        assertThat(handle.state()).isEqualTo(OperationState.ABANDONED);

        released.countDown();
        OperationReport report = handle.settled().get(30, TimeUnit.SECONDS);
        assertThat(report.rollbacks()).singleElement().satisfies(rollback -> {
            assertThat(rollback.timedOut()).isTrue();
            assertThat(rollback.failure()).isNull();
        });
    }

    @Test
    void failingRollbackIsRetriedAndThenReported() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        OperationHandle<String> handle = executor.submit(Operation.<String>of("fails", context -> {
                    throw new IllegalStateException("broken");
                })
                .withOptions(options -> options.withRetries(0, Duration.ZERO).withRollbackAttempts(3))
                .withRollback(context -> {
                    throw new IllegalArgumentException("undo " + attempts.incrementAndGet());
                }));
        assertThatThrownBy(() -> {
                    while (!handle.result().isDone()) {
                        time.advance(Duration.ZERO);
                    }
                    handle.await();
                })
                .hasMessage("broken")
                .satisfies(failure -> assertThat(failure.getSuppressed())
                        .singleElement()
                        .satisfies(suppressed -> assertThat(suppressed).hasMessage("undo 3")));
        OperationReport report = handle.settled().get(30, TimeUnit.SECONDS);
        assertThat(report.rollbackFailed()).isTrue();
        assertThat(report.rollbacks().get(0).attempts()).isEqualTo(3);
    }

    @Test
    void interruptDoesNotReachRollbackOrNextOperation() throws Exception {
        CountDownLatch entered = new CountDownLatch(1);
        AtomicBoolean interruptedInRollback = new AtomicBoolean();
        AtomicBoolean interruptedNext = new AtomicBoolean();
        OperationHandle<String> handle = executor.submit(Operation.<String>of("waits", context -> {
                    entered.countDown();
                    new CountDownLatch(1).await();
                    return "never";
                })
                .withTimeout(SECOND)
                .withRollback(context ->
                        interruptedInRollback.set(Thread.currentThread().isInterrupted())));
        OperationHandle<String> next = executor.submit(Operation.of("next", context -> {
            interruptedNext.set(Thread.currentThread().isInterrupted());
            return "next";
        }));
        entered.await();
        time.advance(SECOND);
        assertThatThrownBy(handle::await).isInstanceOf(OperationTimeoutException.class);
        assertThat(next.await()).isEqualTo("next");
        assertThat(handle.settled().get(30, TimeUnit.SECONDS).body()).isEqualTo(BodyOutcome.FAILED);
        assertThat(interruptedInRollback).isFalse();
        assertThat(interruptedNext).isFalse();
    }

    @Test
    void outerTimeoutDoesNotInterruptANestedRollback() throws Exception {
        CountDownLatch rollbackStarted = new CountDownLatch(1);
        OperationHandle<String> handle = executor.submit(Operation.<String>of("outer", context -> {
                    try {
                        context.execute(Operation.of("inner", inner -> {
                                    throw new IllegalStateException("inner");
                                })
                                .withRollback(rollback -> blockUntilReleased(rollbackStarted)));
                    } catch (IllegalStateException expected) {
                        log.add("interrupted afterwards "
                                + Thread.currentThread().isInterrupted());
                    }
                    return "outer";
                })
                .withTimeout(SECOND));
        rollbackStarted.await();
        time.advance(SECOND);
        assertThatThrownBy(handle::await).isInstanceOf(OperationTimeoutException.class);
        released.countDown();
        handle.settled().get(30, TimeUnit.SECONDS);
        assertThat(log).containsExactly("interrupted afterwards true");
    }

    @Test
    void callerReturnsWhileTheRollbackIsStillRunning() throws Exception {
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch rollbackStarted = new CountDownLatch(1);
        CompletableFuture<Throwable> thrown = new CompletableFuture<>();
        Thread caller = new Thread(() -> {
            try {
                executor.execute(Operation.of("slow", context -> {
                            entered.countDown();
                            new CountDownLatch(1).await();
                            return "never";
                        })
                        .withTimeout(SECOND)
                        .withRollback(context -> blockUntilReleased(rollbackStarted)));
            } catch (Throwable failure) {
                thrown.complete(failure);
            }
        });
        caller.start();
        entered.await();
        time.advance(SECOND);
        rollbackStarted.await();
        assertThat(thrown.get(30, TimeUnit.SECONDS)).isInstanceOf(OperationTimeoutException.class);
    }

    @Test
    void operationExpiresIfItDoesNotStartInTime() throws Exception {
        CountDownLatch entered = new CountDownLatch(1);
        executor.submit(
                Operation.of("long", context -> blockUntilReleased(entered)).withTimeout(null));
        entered.await();
        OperationHandle<String> handle = executor.submit(Operation.of("queued", context -> "ran")
                .withOptions(options -> options.withQueueTimeout(SECOND))
                .withRollback(context -> log.add("undone")));
        OperationHandle<String> handleWithDeadline = executor.submit(
                Operation.of("queued", context -> "ran").withOptions(options -> options.withDeadline(SECOND)));
        time.advance(SECOND);
        assertThatThrownBy(handle::await)
                .isInstanceOfSatisfying(
                        OperationTimeoutException.class,
                        timeout -> assertThat(timeout.phase()).isEqualTo(Phase.QUEUED));
        assertThatThrownBy(handleWithDeadline::await).isInstanceOf(OperationTimeoutException.class);
        assertThat(handle.settled().get(30, TimeUnit.SECONDS).outcome()).isEqualTo(OperationOutcome.EXPIRED);
        assertThat(log).isEmpty();
    }

    @Test
    void closeEndsOperationWhoseStageNeverCompletes() throws Exception {
        executor = build(oneSlot().defaultOptions(OperationOptions.defaults().withCancelGrace(Duration.ofMillis(1))));
        CountDownLatch started = new CountDownLatch(1);
        CompletableFuture<String> neverCompleting = new CompletableFuture<>();
        OperationHandle<String> handle = executor.submit(Operation.ofAsync("async", context -> {
            context.onCancel(() -> log.add("asked to stop"));
            started.countDown();
            return neverCompleting;
        }));
        OperationHandle<String> queued = executor.submit(Operation.of("queued", context -> "ran"));
        started.await();
        executor.close();
        assertThatThrownBy(handle::await).isInstanceOf(OperationCancelledException.class);
        assertThatThrownBy(queued::await).isInstanceOf(OperationCancelledException.class);
        OperationReport report = handle.settled().get(30, TimeUnit.SECONDS);
        assertThat(report.body()).isEqualTo(BodyOutcome.STILL_RUNNING);
        assertThat(neverCompleting).isNotDone();
        neverCompleting.complete("late");
        assertThat(handle.settled().get(30, TimeUnit.SECONDS)).isSameAs(report);
    }

    @Test
    void stallIsReportedOnce() throws Exception {
        List<Duration> stalls = Collections.synchronizedList(new ArrayList<>());
        executor = build(oneSlot().stallThreshold(Duration.ofSeconds(10)).observer(new OperationObserver() {
            @Override
            public void stalled(Duration since, List<OperationStatus> running) {
                stalls.add(since);
                running.forEach(status -> log.add(status.name()));
            }
        }));
        CountDownLatch entered = new CountDownLatch(1);
        executor.submit(
                Operation.of("long", context -> blockUntilReleased(entered)).withTimeout(null));
        entered.await();
        executor.submit(Operation.of("queued", context -> "ran"));
        time.advance(Duration.ofSeconds(60));
        assertThat(stalls).containsExactly(Duration.ofSeconds(10));
        assertThat(log).containsExactly("long");
    }

    @Test
    void agedLowPriorityOvertakesNewerHighPriority() throws Exception {
        CountDownLatch entered = new CountDownLatch(1);
        executor.submit(
                Operation.of("long", context -> blockUntilReleased(entered)).withTimeout(null));
        entered.await();
        List<OperationHandle<?>> handles = new ArrayList<>();
        handles.add(executor.submit(loggingOperation("low").withPriority(Priority.LOW)));
        time.advance(Duration.ofSeconds(59));
        handles.add(executor.submit(loggingOperation("high in time").withPriority(Priority.HIGH)));
        time.advance(Duration.ofSeconds(2));
        handles.add(executor.submit(loggingOperation("high too late").withPriority(Priority.HIGH)));
        handles.add(executor.submit(loggingOperation("critical").withPriority(Priority.CRITICAL)));
        released.countDown();
        for (OperationHandle<?> handle : handles) {
            handle.settled().get(30, TimeUnit.SECONDS);
        }
        assertThat(log).containsExactly("critical", "high in time", "low", "high too late");
    }

    private Operation<Boolean> loggingOperation(String name) {
        return Operation.of(name, context -> log.add(name));
    }
}
