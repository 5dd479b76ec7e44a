package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.SECOND;
import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests operations that run in their caller's transaction. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OperationsInTransactionTests {

    private final CallersTransaction transaction = new CallersTransaction();
    private final DistributedLockManager locks = DistributedLockManager.inThisJvm();
    private final OperationsUnderTest ops = new OperationsUnderTest(new OperationExecutorBuilder()
            .concurrency(3)
            .surroundings(transaction)
            .locks(locks));

    @AfterEach
    void close() {
        ops.close();
        locks.close();
    }

    private Operation<Boolean> charge(String item) {
        return ops.loggingOperation("charge " + item)
                .withRollback(context -> ops.log.add("refund " + item + ", " + context.reason()));
    }

    private static <T> Operation<T> thenFail(Operation<T> operation) {
        return Operation.<T>of(operation.name(), context -> {
                    Object unused = operation.body.run(context);
                    throw new IllegalStateException("card declined");
                })
                .withRollback(Objects.requireNonNull(operation.rollback()));
    }

    private void executeAndCatch(Operation<?> operation) throws InterruptedException {
        try {
            Object unexpected = ops.executor.execute(operation);
            throw new AssertionError("Expected a failure, but the result was " + unexpected);
        } catch (IllegalStateException caught) {
            ops.log.add("caught " + caught.getMessage());
        }
    }

    @Test
    void keyIsHeldUntilTransactionEnds() throws Exception {
        List<OperationHandle<Boolean>> others = new ArrayList<>();
        transaction.commit(() -> {
            ops.executor.execute(ops.loggingOperation("first").withKey("account"));
            others.add(ops.executor.submit(ops.loggingOperation("other").withKey("account")));
            ops.executor
                    .submit(ops.loggingOperation("different key").withKey("else"))
                    .await();
            ops.log.add("rest");
        });
        others.get(0).await();
        assertThat(ops.log).containsExactly("first", "different key", "rest", "other");
        assertThat(ops.executor.counts().running()).isZero();
    }

    @Test
    void transactionCanReuseItsOwnKeysAndIds() throws Exception {
        transaction.commit(() -> {
            Operation<Boolean> first =
                    ops.loggingOperation("first").withKey("a").withId("1");
            ops.executor.execute(first);
            ops.executor.execute(first);
            ops.executor.execute(ops.loggingOperation("second").withKey("a").dependsOn("1"));
            ops.executor.execute(Operation.of(
                            "outer",
                            context -> context.execute(ops.loggingOperation("nested")
                                    .withKey("a")
                                    .dependsOn("1")
                                    .withId("2")))
                    .withKey("b"));
            ops.executor.execute(ops.loggingOperation("last").withKey("b").dependsOn("2"));
            transaction.commit(() -> ops.executor.execute(
                    ops.loggingOperation("in a new transaction").withKey("a")));
        });
        assertThat(ops.log).containsExactly("first", "first", "second", "nested", "last", "in a new transaction");
        assertThat(ops.executor.operations()).isEmpty();
    }

    @Test
    void failedOperationsAreUndoneInReverseAfterTransaction() throws Exception {
        for (boolean shouldCommit : new boolean[] {true, false}) {
            ops.log.clear();
            CallersTransaction.Body body = () -> {
                executeAndCatch(thenFail(charge("a")));
                executeAndCatch(thenFail(charge("b")));
            };
            if (shouldCommit) {
                transaction.commit(body);
            } else {
                transaction.rollBack(body);
            }
            assertThat(ops.log)
                    .containsExactly(
                            "charge a",
                            "caught card declined",
                            "charge b",
                            "caught card declined",
                            "refund b, FAILED",
                            "refund a, FAILED");
        }
    }

    @Test
    void successIsUndoneIfTransactionRollsBack() throws Exception {
        List<OperationHandle<Boolean>> handles = new ArrayList<>();
        transaction.rollBack(() -> {
            handles.add(ops.executor.start(charge("a")));
            transaction.commit(() -> ops.executor.execute(charge("separate")));
            ops.executor.execute(Operation.of("outer", context -> context.execute(charge("b"))));
        });
        assertThat(ops.log)
                .containsExactly(
                        "charge a", "charge separate", "charge b", "refund b, OUTER_FAILED", "refund a, OUTER_FAILED");
        OperationReport report = awaitReport(handles.get(0));
        assertThat(report.outcome()).isEqualTo(OperationOutcome.SUCCEEDED);
        assertThat(report.rollbacks()).hasSize(1);
    }

    @Test
    void nestedOperationIsUndoneWithFailingOuterOperation() throws Exception {
        transaction.commit(() ->
                executeAndCatch(thenFail(Operation.of("outer", context -> context.execute(charge("within")))
                        .withRollback(context -> {}))));
        executeAndCatch(thenFail(Operation.of("outer", context -> {
                    transaction.commit(() -> context.execute(charge("before")));
                    return true;
                })
                .withRollback(context -> {})));
        assertThat(ops.log)
                .containsExactly(
                        "charge within",
                        "caught card declined",
                        "refund within, OUTER_FAILED",
                        "charge before",
                        "refund before, OUTER_FAILED",
                        "caught card declined");
    }

    @Test
    void operationReusingHeldKeySettlesImmediately() throws Exception {
        transaction.commit(() -> {
            OperationHandle<Boolean> first =
                    ops.executor.start(ops.loggingOperation("first").withKey("account"));
            assertThat(ops.executor
                            .start(ops.loggingOperation("next").withKey("account"))
                            .state())
                    .isEqualTo(OperationState.SETTLED);
            assertThat(first.state()).isEqualTo(OperationState.RUNNING);
        });
    }

    @Test
    void deadlockBetweenTransactionsIsDetected() throws Exception {
        CyclicBarrier barrier = new CyclicBarrier(2);
        List<CompletableFuture<String>> outcomes =
                List.of(acquireBothKeys("a", "b", barrier), acquireBothKeys("b", "a", barrier));
        assertThat(outcomes)
                .extracting(CompletableFuture::join)
                .containsExactlyInAnyOrder("done", "OperationDeadlockException");
    }

    private CompletableFuture<String> acquireBothKeys(String first, String second, CyclicBarrier barrier) {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        transaction.commit(() -> {
                            ops.executor.execute(ops.loggingOperation("first").withKey(first));
                            barrier.await();
                            ops.executor.execute(ops.loggingOperation("second").withKey(second));
                        });
                        outcome.complete("done");
                    } catch (Exception e) {
                        outcome.complete(e.getClass().getSimpleName());
                    }
                })
                .start();
        return outcome;
    }

    @Test
    void awaitedOperationCanUseKeyHeldByTransaction() throws Exception {
        transaction.commit(() -> {
            ops.executor.execute(ops.loggingOperation("first").withKey("account"));
            OperationHandle<Boolean> other =
                    ops.executor.submit(ops.loggingOperation("other").withKey("account"));
            other.await();
            assertThatExceptionOfType(OperationDeadlockException.class)
                    .isThrownBy(() -> other.settled().join());
        });
        assertThat(ops.log).containsExactly("first", "other");
        assertThat(ops.executor.operations()).isEmpty();
    }

    @Test
    void keyIsHeldUntilStageAndTransactionEnd() throws Exception {
        CompletableFuture<String> work = new CompletableFuture<>();
        List<OperationHandle<String>> handles = new ArrayList<>();
        transaction.commit(() -> {
            handles.add(ops.executor.start(
                    Operation.ofAsync("slow", context -> work).withKey("account")));
            ops.executor
                    .start(Operation.ofAsync("quick", context -> CompletableFuture.completedFuture("done"))
                            .withKey("other"))
                    .await();
        });
        OperationHandle<Boolean> next =
                ops.executor.submit(ops.loggingOperation("next").withKey("account"));
        assertThat(next.state()).isEqualTo(OperationState.QUEUED);
        work.complete("done");
        assertThat(handles.get(0).await()).isEqualTo("done");
        next.await();
    }

    @Test
    void stageIsCancelledWhenTransactionRollsBack() throws Exception {
        CompletableFuture<String> work = new CompletableFuture<>();
        List<OperationHandle<String>> handles = new ArrayList<>();
        transaction.rollBack(() -> handles.add(ops.executor.start(Operation.ofAsync("slow", context -> {
                    context.onCancel(() -> work.complete("late"));
                    return work;
                })
                .withRollback(context -> ops.log.add("undone, " + context.reason())))));
        assertThatThrownBy(() -> handles.get(0).await())
                .isInstanceOf(OperationCancelledException.class)
                .hasMessageContaining("the transaction in which it was called was rolled back");
        assertThat(awaitReport(handles.get(0)).late()).isTrue();
        assertThat(ops.log).containsExactly("undone, CANCELLED");
    }

    @Test
    void lockIsHeldUntilTransactionEnds() throws Exception {
        transaction.commit(() -> {
            ops.executor.execute(
                    ops.loggingOperation("locked").withLock(Resource.named("seat"), LockOptions.defaults()));
            assertThat(locks.locks()).hasSize(1);
        });
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void timedOutOperationIsRolledBackAfterTransaction() throws Exception {
        List<String> logDuringTransaction = new ArrayList<>();
        CompletableFuture<Void> timer = CompletableFuture.runAsync(() -> {
            try {
                ops.awaitEntry();
                ops.time.advance(SECOND);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        transaction.commit(() -> {
            assertThatExceptionOfType(OperationTimeoutException.class)
                    .isThrownBy(() -> ops.executor.execute(Operation.of("slow", context -> ops.blockUntilInterrupted())
                            .withKey("account")
                            .withTimeout(SECOND)
                            .withRollback(context -> ops.log.add("undone"))));
            timer.join();
            logDuringTransaction.addAll(ops.log);
        });
        ops.executor.execute(ops.loggingOperation("next").withKey("account"));
        assertThat(logDuringTransaction).isEmpty();
        assertThat(ops.log).containsExactly("undone", "next");
    }

    @Test
    void rollbackAfterTransactionRunsDespiteClosedExecutor() throws Exception {
        transaction.rollBack(() -> {
            ops.executor.execute(charge("a"));
            CompletableFuture<?> ended = ops.executor.shutDown();
            assertThat(ended).isNotDone();
            ops.time.advance(Duration.ofHours(1));
            ops.executor.close();
        });
        assertThat(ops.log).containsExactly("charge a", "refund a, OUTER_FAILED");
        assertThat(ops.executor.shutDown()).succeedsWithin(Duration.ofSeconds(30));
    }
}
