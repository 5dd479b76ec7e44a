package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.OperationRejectedException.Reason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests nested operations, which run in the execution slot of an enclosing operation. Also tests slot lending: an
 * operation (the lender) lets an operation that it awaits (the borrower) run in its slot.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NestingTests {

    private OperationsUnderTest ops = new OperationsUnderTest();

    @AfterEach
    void close() {
        ops.close();
    }

    private static Operation<String> failingOperation(String name) {
        return Operation.of(name, context -> {
            throw new IllegalStateException(name + " broke");
        });
    }

    @Test
    void nestedIdCanBeReusedInNextAttempt() throws Exception {
        Operation<Boolean> nested =
                ops.loggingOperation("nested").withId("nested").withRollback(rollbackContext -> ops.log.add("undone"));
        OperationHandle<Boolean> outer = ops.executor.submit(Operation.of("outer", context -> {
                    context.execute(nested);
                    if (context.attempt() == 1) {
                        throw new IllegalStateException("first");
                    }
                    return true;
                })
                .withOptions(options -> options.withRetries(1, Duration.ZERO)));
        while (!outer.result().isDone()) {
            ops.time.advance(Duration.ZERO);
        }
        assertThat(outer.await()).isTrue();
        assertThat(ops.log).containsExactly("nested", "undone", "nested");
    }

    @Test
    void failedNestedOperationIsRolledBackImmediately() throws Exception {
        OperationHandle<String> outer = ops.executor.submit(Operation.of("outer", context -> {
                    assertThatThrownBy(() -> context.execute(failingOperation("nested")
                                    .withRollback(
                                            rollbackContext -> ops.log.add("undone " + rollbackContext.reason()))))
                            .hasMessage("nested broke");
                    ops.log.add("outer continues");
                    return "outer";
                })
                .withRollback(rollbackContext -> ops.log.add("never")));
        assertThat(outer.await()).isEqualTo("outer");
        assertThat(awaitReport(outer).rollbacks()).isEmpty();
        assertThat(ops.log).containsExactly("undone FAILED", "outer continues");
    }

    @Test
    void nestedTimeoutIsLimitedByOuterTimeout() throws Exception {
        OperationHandle<String> outer = ops.submitAndAwaitEntry(Operation.<String>of("outer", context -> {
                    context.execute(Operation.of("nested", nested -> {
                                ops.log.add("remaining " + nested.remaining().orElseThrow());
                                return ops.blockUntilInterrupted();
                            })
                            .withTimeout(Duration.ofDays(1)));
                    return "never";
                })
                .withTimeout(SECOND));
        ops.time.advance(SECOND);
        assertThatThrownBy(outer::await).isInstanceOf(OperationTimeoutException.class);
        assertThat(awaitReport(outer).body()).isEqualTo(BodyOutcome.FAILED);
        assertThat(ops.log).containsExactly("remaining PT1S");
    }

    @Test
    void nestedTimeoutDoesNotInterruptOuterOperation() throws Exception {
        OperationHandle<Boolean> outer = ops.submitAndAwaitEntry(Operation.of("outer", context -> {
            OperationHandle<String> nested =
                    context.start(Operation.of("nested", nestedContext -> ops.blockUntilInterrupted())
                            .withTimeout(SECOND));
            assertThatThrownBy(nested::await).isInstanceOf(OperationTimeoutException.class);
            return Thread.currentThread().isInterrupted() || context.isCancelled();
        }));
        ops.time.advance(SECOND);
        assertThat(outer.await()).isFalse();
    }

    @Test
    void outerTimeoutPersistsAfterNestedOperationEnds() throws Exception {
        OperationHandle<String> outer = ops.submitAndAwaitEntry(Operation.<String>of("outer", context -> {
                    assertThatThrownBy(() -> context.execute(
                                    Operation.of("nested", nestedContext -> ops.blockUntilInterrupted())))
                            .isInstanceOf(OperationCancelledException.class);
                    ops.log.add("interrupted " + Thread.currentThread().isInterrupted());
                    assertThatThrownBy(() -> context.execute(ops.loggingOperation("too late")))
                            .isInstanceOf(OperationCancelledException.class)
                            .hasMessageContaining("outer");
                    return "late";
                })
                .withTimeout(SECOND));
        ops.time.advance(SECOND);
        assertThatThrownBy(outer::await).isInstanceOf(OperationTimeoutException.class);
        assertThat(awaitReport(outer).late()).isTrue();
        assertThat(ops.log).containsExactly("interrupted true");
    }

    @Test
    void nestedKeyIsHeldUntilOutermostOperationEnds() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().concurrency(3));
        OperationHandle<String> outer = ops.submitAndAwaitEntry(Operation.of("outer", context -> {
            context.execute(ops.loggingOperation("nested").withKey("k"));
            return ops.blockUntilReleased();
        }));
        OperationHandle<Boolean> other =
                ops.executor.submit(ops.loggingOperation("other").withKey("k"));
        assertThat(ops.executor.submit(ops.loggingOperation("free")).await()).isTrue();
        assertThat(other.state()).isEqualTo(OperationState.QUEUED);
        ops.release();
        assertThat(outer.await()).isEqualTo("late");
        assertThat(other.await()).isTrue();
    }

    @Test
    void dependentStartsAfterOutermostOperationEnds() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().concurrency(3));
        OperationHandle<String> outer = ops.submitAndAwaitEntry(Operation.of("outer", context -> {
            context.execute(ops.loggingOperation("nested").withId("nested"));
            return ops.blockUntilReleased();
        }));
        OperationHandle<Boolean> dependent =
                ops.executor.submit(ops.loggingOperation("after").dependsOn("nested"));
        assertThat(dependent.state()).isEqualTo(OperationState.WAITING);
        ops.release();
        assertThat(outer.await()).isEqualTo("late");
        assertThat(dependent.await()).isTrue();
    }

    @Test
    void dependentIsSkippedIfOutermostOperationFails() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().concurrency(3));
        OperationHandle<String> outer = ops.submitAndAwaitEntry(Operation.<String>of("outer", context -> {
            context.execute(ops.loggingOperation("nested").withId("nested"));
            ops.blockUntilReleased();
            throw new IllegalStateException("late");
        }));
        OperationHandle<Boolean> dependent =
                ops.executor.submit(ops.loggingOperation("after").dependsOn("nested"));
        ops.release();
        assertThatThrownBy(outer::await).hasMessage("late");
        assertThatThrownBy(dependent::await).isInstanceOf(DependencyFailedException.class);
        assertThat(ops.executor
                        .submit(ops.loggingOperation("again").withId("nested"))
                        .await())
                .isTrue();
    }

    @Test
    void skippedNestedOperationCannotBeCancelled() throws Exception {
        assertThatThrownBy(() -> ops.executor.execute(failingOperation("first").withId("first")))
                .hasMessage("first broke");
        AtomicReference<OperationHandle<Boolean>> skipped = new AtomicReference<>();
        ops.executor.execute(Operation.of("outer", context -> {
            skipped.set(context.start(
                    ops.loggingOperation("nested").withId("nested").dependsOn("first")));
            return "outer";
        }));
        assertThatThrownBy(skipped.get()::await).isInstanceOf(DependencyFailedException.class);
        assertThat(skipped.get().state()).isEqualTo(OperationState.SETTLED);
        assertThat(skipped.get().cancel("too late")).isFalse();
        assertThat(awaitReport(skipped.get()).outcome()).isEqualTo(OperationOutcome.SKIPPED);
    }

    @Test
    void slotIsLentToOperationRunningOnItsCallersThread() throws Exception {
        AtomicReference<Thread> executingThread = new AtomicReference<>();
        CompletableFuture<OperationHandle<?>> callerBoundHandle = new CompletableFuture<>();
        OperationHandle<String> lender = ops.submitAndAwaitEntry(Operation.of("lender", context -> {
            ops.signalEntry();
            callerBoundHandle.get().result().get();
            return "lender";
        }));
        Thread caller = new Thread(() -> {
            try {
                ops.executor.execute(Operation.of("bound", context -> {
                            executingThread.set(Thread.currentThread());
                            return 1;
                        })
                        .withId("bound"));
            } catch (InterruptedException unexpected) {
                throw new IllegalStateException(unexpected);
            }
        });
        caller.start();
        while (ops.executor.find("bound").isEmpty()) {
            Thread.onSpinWait();
        }
        callerBoundHandle.complete(ops.executor.find("bound").orElseThrow());
        assertThat(lender.await()).isEqualTo("lender");
        assertThat(executingThread).hasValue(caller);
    }

    @Test
    void slotIsLentOnlyToAwaitedOperation() throws Exception {
        ops.executor.execute(Operation.of("lender", context -> {
            ops.executor.submit(ops.loggingOperation("urgent").withPriority(Priority.CRITICAL));
            OperationHandle<Boolean> awaited = ops.executor.submit(ops.loggingOperation("awaited"));
            awaited.settled().join();
            return ops.log.add("lender");
        }));
        ops.executor.shutDown().get(30, TimeUnit.SECONDS);
        assertThat(ops.log).containsExactly("awaited", "lender", "urgent");
    }

    @Test
    void timedWaitTimesOut() throws Exception {
        ops = new OperationsUnderTest(new OperationExecutorBuilder().concurrency(3));
        OperationHandle<String> blocker = ops.occupySlot();
        OperationHandle<String> waiter = ops.executor.submit(Operation.of("waiter", context -> {
            ops.time.advance(SECOND);
            assertThatThrownBy(() -> blocker.result().get(0, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
            return "waited";
        }));
        assertThat(waiter.await()).isEqualTo("waited");
    }

    @Test
    void interruptOfLenderDoesNotReachBorrower() throws Exception {
        OperationHandle<String> lender = ops.submitAndAwaitEntry(Operation.<String>of("lender", context -> {
                    OperationHandle<String> awaited =
                            ops.executor.submit(Operation.of("awaited", nestedContext -> ops.blockUntilReleased())
                                    .withTimeout(null));
                    String result = awaited.await();
                    ops.log.add(
                            result + " interrupted " + Thread.currentThread().isInterrupted());
                    return result;
                })
                .withTimeout(SECOND));
        ops.time.advance(SECOND);
        assertThatThrownBy(lender::await).isInstanceOf(OperationTimeoutException.class);
        ops.release();
        assertThat(awaitReport(lender).late()).isTrue();
        assertThat(ops.log).containsExactly("late interrupted true");
    }

    @Test
    void nestedOperationCannotStartAfterBodyReturns() throws Exception {
        AtomicReference<OperationContext> outerContext = new AtomicReference<>();
        ops.executor.execute(Operation.of("outer", context -> {
            outerContext.set(context);
            return "left";
        }));
        assertThatThrownBy(() -> outerContext.get().start(ops.loggingOperation("late")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("whose body has returned");
        assertThat(ops.log).isEmpty();
    }

    @Test
    void pendingNestedRollbacksAreLimitedToTenThousand() throws Exception {
        Operation<Integer> nestedOperation =
                Operation.of("small", context -> 1).withRollback(rollbackContext -> ops.log.add("undone"));
        assertThatThrownBy(() -> ops.executor.execute(Operation.of("outer", context -> {
                            for (int i = 0; i < 10_000; i++) {
                                context.execute(nestedOperation);
                            }
                            return context.execute(nestedOperation);
                        })
                        .withTimeout(null)))
                .isInstanceOfSatisfying(OperationRejectedException.class, rejection -> {
                    assertThat(rejection.reason()).isEqualTo(Reason.QUEUE_FULL);
                    assertThat(rejection.getMessage()).contains("10000", "outer");
                });
        assertThat(ops.log).hasSize(10_000);
    }

    @Test
    void nestedOperationsWithSameKeyNeverOverlap() throws Exception {
        CompletableFuture<Void> first = new CompletableFuture<>();
        CompletableFuture<Thread> bodyThread = new CompletableFuture<>();
        OperationHandle<String> outer = ops.executor.submit(Operation.of("outer", context -> {
            context.start(Operation.ofAsync("first", nestedContext -> first.thenRun(() -> ops.log.add("first is done")))
                    .withKey("key"));
            bodyThread.complete(Thread.currentThread());
            return context.execute(Operation.of("second", nestedContext -> {
                        // A nested operation may have the same key as its enclosing operation
                        nestedContext.execute(
                                ops.loggingOperation("within the second").withKey("key"));
                        return "second";
                    })
                    .withKey("key"));
        }));
        while (bodyThread.get(30, TimeUnit.SECONDS).getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
        }
        first.complete(null);
        assertThat(outer.await()).isEqualTo("second");
        assertThat(ops.log).containsExactly("first is done", "within the second");
    }

    @Test
    void slotIsNotLentWhileBorrowersKeyIsInUse() throws Exception {
        CompletableFuture<Void> first = new CompletableFuture<>();
        CompletableFuture<Thread> bodyThread = new CompletableFuture<>();
        OperationHandle<Boolean> outer = ops.executor.submit(Operation.of("outer", context -> {
            context.start(Operation.ofAsync("first", nestedContext -> first.thenRun(() -> ops.log.add("first is done")))
                    .withKey("key"));
            OperationHandle<Boolean> awaited =
                    ops.executor.submit(ops.loggingOperation("awaited").withKey("key"));
            bodyThread.complete(Thread.currentThread());
            return awaited.await();
        }));
        while (bodyThread.get(30, TimeUnit.SECONDS).getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
        }
        first.complete(null);
        assertThat(outer.await()).isTrue();
        assertThat(ops.log).containsExactly("first is done", "awaited");
    }
}
