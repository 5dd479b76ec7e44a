package io.coordination.operation;

import static io.coordination.operation.OperationsUnderTest.awaitReport;
import static io.coordination.operation.OperationsUnderTest.oneSlot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.LockStatus;
import io.coordination.lock.LongWaits;
import io.coordination.lock.Resource;
import io.coordination.test.VirtualTime;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock that a saga keeps belongs to that saga. These are the cases with threads, which generated programs lack. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KeptLeaseTests {

    private static final Resource SEAT = Resource.of("seat", "1");
    private static final Resource NEXT_SEAT = Resource.of("seat", "2");
    private static final LockOptions OPTIONS =
            LockOptions.defaults().withLease(Duration.ofSeconds(5)).withMaximumHold(Duration.ofSeconds(10));
    private static final LockOptions NO_WAIT = OPTIONS.withWaitAtMost(Duration.ZERO);

    private final VirtualTime time = new VirtualTime();
    private final DistributedLockManager locks =
            new LockManagerBuilder().timeSource(time).scheduler(time).build();
    private final ExecutorService workers = Executors.newCachedThreadPool();
    private final CallersTransaction transaction = new CallersTransaction();
    private final OperationsUnderTest ops = new OperationsUnderTest(
            time,
            oneSlot()
                    .locks(locks)
                    .surroundings(transaction)
                    .concurrency(3)
                    .workers(workers)
                    .defaultOptions(
                            OperationOptions.defaults().withTimeout(null).withRollbackAttempts(1)));

    @AfterEach
    void close() {
        ops.close();
        locks.close();
        workers.shutdown();
    }

    private Operation<Lease> step(String name, LockOptions options) {
        return Operation.of(name, context -> context.lease().orElseThrow())
                .withLock(SEAT, options)
                .withRollback(context -> {
                    Objects.requireNonNull(context.lease()).ensureHeld();
                    ops.log.add("undo " + name);
                });
    }

    /** The rival keeps the order of the locks: it has the lost first one, and waits for the second. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void sagaGivesUpTheLockOfAnUndoneStepBeforeItWaitsForALostOne(boolean areBothLost, boolean isInnerSaga)
            throws Exception {
        FutureTask<String> rival =
                new FutureTask<>(() -> locks.call(SEAT, OPTIONS, _ -> locks.call(NEXT_SEAT, OPTIONS, _ -> "served")));
        Operation<String> second = Operation.of("second", _ -> "").withRollback(_ -> {
            workers.execute(rival);
            while (locks.status(NEXT_SEAT).orElseThrow().waiting() == 0) {
                Thread.onSpinWait();
            }
            ops.log.add("undo second");
        });

        awaitReport(ops.executor.submit(Operation.of("saga", context -> {
            context.execute(step("first", OPTIONS));
            context.execute((isInnerSaga ? Operation.of("inner", inner -> inner.execute(second)) : second)
                    .withLock(NEXT_SEAT, OPTIONS));
            locks.revoke(SEAT);
            if (areBothLost) {
                locks.revoke(NEXT_SEAT);
            }
            throw new IllegalStateException("Failed on purpose");
        })));

        assertThat(rival.get()).isEqualTo("served");
        assertThat(ops.log).containsSubsequence("undo second", "undo first");
    }

    @Test
    void rollbackKeepsTheLocksBeforeTheLostOne() throws Exception {
        CompletableFuture<Lease> inBody = new CompletableFuture<>();
        CompletableFuture<Boolean> hasSameGrant = new CompletableFuture<>();
        Operation<Boolean> both = Operation.of(
                        "both", context -> inBody.complete(context.lease().orElseThrow()))
                .withLocks(LockSet.of(List.of(SEAT, NEXT_SEAT), OPTIONS))
                .withRollback(context -> hasSameGrant.complete(Objects.requireNonNull(context.lease())
                        .token()
                        .equals(inBody.join().token())));

        awaitReport(ops.executor.submit(Operation.of("saga", context -> {
            context.execute(both);
            locks.revoke(NEXT_SEAT);
            throw new IllegalStateException("Failed on purpose");
        })));

        assertThat(hasSameGrant).isCompletedWithValue(true);
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void sagaKeepsItsOwnLockWhileItRegainsThatOfAStep() throws Exception {
        CompletableFuture<Optional<LockStatus>> duringLastRollback = new CompletableFuture<>();

        awaitReport(ops.executor.submit(Operation.of("saga", context -> {
                    context.execute(Operation.of("first", _ -> "")
                            .withLock(NEXT_SEAT, OPTIONS)
                            .withRollback(_ -> duringLastRollback.complete(locks.status(SEAT))));
                    context.execute(Operation.of("second", _ -> "").withRollback(_ -> {}));
                    locks.revoke(NEXT_SEAT);
                    throw new IllegalStateException("Failed on purpose");
                })
                .withLock(SEAT, OPTIONS)
                .withRollback(_ -> {})));

        assertThat(duringLastRollback.get().map(LockStatus::held)).isPresent();
    }

    @Test
    void otherThreadCannotEnterBetweenSteps() throws Exception {
        OperationHandle<Boolean> saga = ops.submitAndAwaitEntry(Operation.of("saga", context -> {
            Lease first = context.execute(step("first", OPTIONS));
            ops.blockUntilReleased();
            return context.execute(step("second", NO_WAIT)).token().equals(first.token());
        }));

        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isEmpty();
        Optional<Lease> ofOtherOperation =
                ops.executor.execute(Operation.of("other", context -> locks.tryAcquire(SEAT, NO_WAIT)));
        assertThat(ofOtherOperation).isEmpty();
        ops.release();

        assertThat(saga.await()).isTrue();
        awaitReport(saga);
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void parallelStepsWithOneLockRunInTurn() throws Exception {
        CompletableFuture<String> firstWork = new CompletableFuture<>();
        CompletableFuture<Thread> sagaThread = new CompletableFuture<>();
        OperationHandle<Boolean> saga = ops.executor.submit(Operation.of("saga", context -> {
            context.start(Operation.ofAsync("first", first -> firstWork)
                    .withLock(SEAT, OPTIONS)
                    .withRollback(undone -> {}));
            sagaThread.complete(Thread.currentThread());
            return context.execute(
                    Operation.of("second", second -> firstWork.isDone()).withLock(SEAT, OPTIONS));
        }));
        Thread waiter = sagaThread.join();
        while (!saga.result().isDone() && waiter.getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
        }

        firstWork.complete("done");

        assertThat(saga.await()).isTrue();
    }

    @Test
    void sagaEntersOnceItsRunningStepHasEnded() throws Exception {
        ops.executor.execute(Operation.of("saga", context -> {
            CompletableFuture<String> work = new CompletableFuture<>();
            context.start(asyncStep(work));
            return assertEntersAfter(() -> work.complete("done"));
        }));

        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void sagaEntersOnceItsOtherWorkHasLeft() throws Exception {
        ops.executor.execute(Operation.of("saga", context -> {
            context.execute(step("step", OPTIONS));
            Lease ofOtherWork = locks.acquire(SEAT, OPTIONS);
            return assertEntersAfter(ofOtherWork::close);
        }));

        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void transactionEntersOnceItsRunningOperationHasEnded() throws Exception {
        transaction.commit(() -> {
            CompletableFuture<String> work = new CompletableFuture<>();
            ops.executor.start(asyncStep(work));
            assertEntersAfter(() -> work.complete("done"));
        });

        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void sagaUnderTheThreadsLockEntersOnceARunningOperationHasEnded() throws Exception {
        locks.run(SEAT, OPTIONS, _ -> {
            CompletableFuture<String> work = new CompletableFuture<>();
            ops.executor.start(asyncStep(work));
            ops.executor.execute(Operation.of("saga", _ -> assertEntersAfter(() -> work.complete("done"))));
        });

        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void otherInstancesLearnOfASagaThatGetsItsLockDuringAWait() throws Exception {
        Resource table = Resource.named("table");
        CompletableFuture<String> work = new CompletableFuture<>();
        Lease busy = locks.acquire(table, OPTIONS);
        OperationHandle<Boolean> saga = ops.executor.submit(Operation.of("saga", context -> {
            context.start(asyncStep(work));
            return locks.call(table, OPTIONS, _ -> true);
        }));
        while (locks.status(table).orElseThrow().waiting() == 0) {
            Thread.onSpinWait();
        }
        work.complete("done");
        time.advance(Duration.ofSeconds(2));

        LongWaits waits = LockManagerBuilder.findLongWaits(locks).orElseThrow();
        while (waits.findHolds(SEAT).isEmpty()) {
            Thread.onSpinWait();
        }
        assertThat(waits.list())
                .singleElement()
                .satisfies(wait -> assertThat(wait.wanted()).containsExactly(table));
        busy.close();
        assertThat(saga.await()).isTrue();
    }

    private static Operation<String> asyncStep(CompletableFuture<String> work) {
        return Operation.ofAsync("step", context -> work)
                .withLock(SEAT, OPTIONS)
                .withRollback(undone -> {});
    }

    /** Another thread runs the action as soon as this one waits for the lock. */
    private boolean assertEntersAfter(Runnable action) throws InterruptedException {
        CompletableFuture<Boolean> hasWaited = new CompletableFuture<>();
        FencingToken kept = locks.status(SEAT).orElseThrow().held().token();
        workers.execute(() -> {
            while (!hasWaited.isDone() && locks.status(SEAT).orElseThrow().waiting() == 0) {
                Thread.onSpinWait();
            }
            hasWaited.complete(true);
            action.run();
        });
        try (Lease entered = locks.acquire(SEAT, OPTIONS)) {
            hasWaited.complete(false);
            assertThat(hasWaited).isCompletedWithValue(true);
            assertThat(entered.token()).isEqualTo(kept);
            assertThat(locks.status(SEAT).orElseThrow().waiting()).isZero();
        }
        return true;
    }

    /** The executor reads its clock in each step, so the clock can try the lock between all of them. */
    @Test
    void nobodyEntersBetweenTheEndOfTheTransactionAndTheRollback() throws Exception {
        AtomicBoolean hasEnded = new AtomicBoolean();
        List<Boolean> entries = new CopyOnWriteArrayList<>();
        TimeSource probing = () -> {
            if (hasEnded.get() && ops.log.isEmpty()) {
                entries.add(canEnter());
            }
            return time.now();
        };
        try (AtomicOperationExecutor executor = oneSlot()
                .locks(locks)
                .surroundings(transaction)
                .timeSource(probing)
                .scheduler(time)
                .build()) {
            transaction.rollBack(() -> {
                executor.execute(step("step", OPTIONS));
                hasEnded.set(true);
            });
        }

        assertThat(ops.log).containsExactly("undo step");
        assertThat(entries).containsOnly(false);
    }

    private boolean canEnter() {
        try {
            return locks.tryAcquire(SEAT, NO_WAIT).map(Lease::closeAndWait).isPresent();
        } catch (InterruptedException interrupted) {
            throw new AssertionError(interrupted);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void stepsShareOnePermit(int permits) throws Exception {
        LockOptions options = NO_WAIT.withPermits(permits);

        int held = ops.executor.execute(Operation.of("saga", context -> {
            for (int i = 0; i <= permits; i++) {
                context.execute(step("step", options));
            }
            return locks.locks().size();
        }));

        assertThat(held).isOne();
    }

    @Test
    void asyncRequestTakesTurnsWithTheSaga() throws Exception {
        ops.executor.execute(Operation.of("saga", context -> {
            context.execute(step("step", OPTIONS));
            Lease first = locks.acquireAsync(SEAT, OPTIONS).getNow(null);
            CompletableFuture<Lease> second = locks.acquireAsync(SEAT, OPTIONS);
            assertThat(second).isNotDone();
            assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isEmpty();
            first.close();
            return second.join().closeAndWait();
        }));
        assertThat(locks.locks()).isEmpty();
    }

    /** It would read the rows beside the transaction, which has not committed. */
    @Test
    void asyncRequestWaitsForTheTransactionOfTheSaga() throws Exception {
        ops.executor.execute(Operation.of("saga", context -> {
            context.execute(step("first", OPTIONS));
            List<CompletableFuture<Lease>> requests = new ArrayList<>();
            transaction.commit(() -> {
                context.execute(step("second", OPTIONS));
                requests.add(locks.acquireAsync(SEAT, OPTIONS));
                assertThat(locks.status(SEAT).orElseThrow().waiting()).isOne();
            });
            return requests.getFirst().join().closeAndWait();
        }));
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void rollbackWaitsForWorkThatHasEntered() throws Exception {
        CompletableFuture<Lease> entered = new CompletableFuture<>();
        OperationHandle<String> saga = ops.executor.submit(Operation.<String>of("saga", context -> {
            context.execute(step("step", OPTIONS));
            entered.complete(locks.acquireAsync(SEAT, OPTIONS).join());
            throw new IllegalStateException("broken");
        }));
        entered.join();
        while (locks.status(SEAT).orElseThrow().waiting() == 0 && ops.log.isEmpty()) {
            Thread.onSpinWait();
        }
        ops.log.add("work");
        entered.join().close();

        awaitReport(saga);
        assertThat(ops.log).containsExactly("work", "undo step");
    }

    @Test
    void stepsShareTheLeaseThatReplacesALostOne() throws Exception {
        OperationHandle<String> saga = ops.submitAndAwaitEntry(Operation.<String>of("saga", context -> {
            context.execute(step("first", NO_WAIT));
            context.execute(step("second", NO_WAIT));
            ops.blockUntilReleased();
            throw new IllegalStateException("broken");
        }));

        time.advance(Duration.ofSeconds(10));
        ops.release();

        assertThatThrownBy(saga::await).hasMessage("broken");
        assertThat(awaitReport(saga).rollbackFailed()).isFalse();
        assertThat(ops.log).containsExactly("undo second", "undo first");
        assertThat(locks.locks()).isEmpty();
    }
}
