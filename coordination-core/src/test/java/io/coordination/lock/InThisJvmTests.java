package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the manager as applications use it, with real threads and the system clocks. */
@Timeout(60)
class InThisJvmTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");
    private static final LockOptions NO_WAIT = LockOptions.defaults().withWaitAtMost(Duration.ZERO);

    /** Reduced for mutation testing, which runs this test many times. */
    private static final int NAME_COUNT = Integer.getInteger("names.count", 100_000);

    private final DistributedLockManager locks = DistributedLockManager.inThisJvm();

    @AfterEach
    void close() {
        locks.close();
    }

    @Test
    void callbacksInheritContextOfRegisteringThread() throws Exception {
        ThreadLocal<String> request = new ThreadLocal<>();
        LockManagerBuilder builder = new LockManagerBuilder().decorator(callback -> {
            String captured = request.get();
            return () -> {
                request.set(captured);
                callback.run();
            };
        });
        try (DistributedLockManager decorated = builder.build()) {
            CompletableFuture<String> lost = new CompletableFuture<>();
            Lease first = decorated.acquire(SEAT);
            request.set("listener request");
            first.onLost(loss -> lost.complete(request.get()));
            request.set("waiter request");
            CompletableFuture<String> second =
                    decorated.acquireAsync(SEAT, decorated.optionsFor(SEAT)).thenApply(lease -> request.get());
            request.set("revoker request");
            decorated.revoke(SEAT);

            assertThat(lost.get()).isEqualTo("listener request");
            assertThat(second.get()).isEqualTo("waiter request");
        }
    }

    @Test
    void callbackRunsEvenIfDecoratorFails() throws Exception {
        LockManagerBuilder builder = new LockManagerBuilder().decorator(callback -> {
            throw new IllegalStateException("There is no request.");
        });
        try (DistributedLockManager decorated = builder.build()) {
            Lease first = decorated.acquire(SEAT);
            CompletableFuture<Lease> second = decorated.acquireAsync(SEAT, decorated.optionsFor(SEAT));
            first.close();
            assertThat(second.get().state()).isEqualTo(LeaseState.HELD);
        }
    }

    @Test
    void leaseExcludesOthersUntilClosed() throws Exception {
        Lease lease = locks.acquire(SEAT);

        assertThat(lease.state()).isEqualTo(LeaseState.HELD);
        assertThat(lease.remaining()).isPositive();
        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isEmpty();

        lease.close();

        assertThat(lease.state()).isEqualTo(LeaseState.RELEASED);
        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isPresent();
    }

    @Test
    void tokensIncrease() throws Exception {
        List<FencingToken> tokens = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            try (Lease lease = locks.acquire(SEAT)) {
                tokens.add(lease.token());
            }
        }
        assertThat(tokens).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void threadsAreMutuallyExclusiveWithIncreasingTokens() throws Exception {
        int threads = 8;
        int rounds = 500;
        AtomicInteger activeHolders = new AtomicInteger();
        AtomicInteger overlaps = new AtomicInteger();
        List<FencingToken> tokens = Collections.synchronizedList(new ArrayList<>());
        List<CompletableFuture<Void>> futures = new ArrayList<>();
        for (int t = 0; t < threads; t++) {
            futures.add(runOnNewThread(() -> {
                for (int i = 0; i < rounds; i++) {
                    locks.run(SEAT, lease -> {
                        overlaps.addAndGet(activeHolders.getAndIncrement());
                        tokens.add(lease.token());
                        activeHolders.decrementAndGet();
                    });
                }
            }));
        }
        for (CompletableFuture<Void> future : futures) {
            future.get();
        }
        assertThat(overlaps).hasValue(0);
        assertThat(tokens).hasSize(threads * rounds).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void localWaiterReceivesConsecutiveToken() throws Exception {
        Lease first = locks.acquire(SEAT);
        CompletableFuture<Lease> next = locks.acquireAsync(SEAT, LockOptions.defaults());

        first.close();

        try (Lease second = next.get()) {
            assertThat(second.token().value()).isEqualTo(first.token().value() + 1);
        }
    }

    @Test
    void nestedAcquisitionReentersWithSameToken() throws Exception {
        locks.run(SEAT, outer -> {
            try (Lease inner = locks.tryAcquire(SEAT, NO_WAIT).orElseThrow()) {
                assertThat(inner.token()).isEqualTo(outer.token());
                assertThat(locks.current()).isPresent();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            assertThat(outer.state()).isEqualTo(LeaseState.HELD);
        });
        assertThat(locks.current()).isEmpty();
        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isPresent();
    }

    @Test
    void lockIsReleasedWhenLastHandleIsClosed() throws Exception {
        Lease first = locks.acquire(SEAT);
        Lease second = first.reenter();
        first.close();
        first.close();

        assertThat(first.state()).isEqualTo(LeaseState.RELEASED);
        assertThat(second.state()).isEqualTo(LeaseState.HELD);
        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isEmpty();
        assertThatIllegalStateException().isThrownBy(first::reenter);

        second.close();
        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isPresent();
    }

    @Test
    @SuppressWarnings("try") // the handle is closed early on purpose
    void ensureHeldDetectsLossOfAnyEnclosingLease() throws Exception {
        locks.ensureHeld();
        try (Lease outer = locks.acquire(SEAT)) {
            LeaseFrame outerFrame = outer.enter();
            locks.run(Resource.named("inner"), inner -> {
                locks.ensureHeld();
                locks.revoke(SEAT);
                inner.ensureHeld();
                assertThatExceptionOfType(LeaseLostException.class)
                        .isThrownBy(locks::ensureHeld)
                        .satisfies(lost -> assertThat(lost.loss().resource()).isEqualTo(SEAT));
                outer.close();
                locks.ensureHeld();
            });
            assertThatExceptionOfType(LeaseLostException.class).isThrownBy(outerFrame::close);
        }
    }

    @Test
    void optionsCanBeSetByName() throws Exception {
        LockOptions shortOptions = LockOptions.defaults().withMaximumHold(Duration.ofMillis(50));
        try (DistributedLockManager configuredManager = new LockManagerBuilder()
                .namedOptions(java.util.Map.of("seat", shortOptions))
                .build()) {
            assertThat(configuredManager.optionsFor(Resource.named("other"))).isEqualTo(LockOptions.defaults());
            awaitLoss(configuredManager.acquire(SEAT));
        }
    }

    @Test
    void overloadsUseTheOptionsOfTheName() throws Exception {
        try (DistributedLockManager manager = new LockManagerBuilder()
                .defaultOptions(LockOptions.defaults().withWaitAtMost(LockOptions.LONGEST))
                .namedOptions(java.util.Map.of("seat", NO_WAIT))
                .build()) {
            List<Callable<Resource>> calls = List.of(
                    () -> manager.call(SEAT, Lease::resource),
                    () -> manager.callAll(List.of(SEAT), Lease::resource),
                    () -> manager.callAsync(SEAT, lease -> CompletableFuture.completedFuture(lease.resource()))
                            .get(),
                    () -> manager.acquireAsync(SEAT).get().resource());

            Lease held = manager.tryAcquire(SEAT).orElseThrow();
            assertThat(manager.tryAcquire(SEAT)).isEmpty();
            for (Callable<Resource> call : calls) {
                assertThatThrownBy(call::call).hasStackTraceContaining(LockNotAcquiredException.class.getName());
            }

            held.closeAndWait();
            for (Callable<Resource> call : calls) {
                assertThat(call.call()).isEqualTo(SEAT);
            }
        }
    }

    @Test
    void leaseCanBeReleasedByAnotherThread() throws Exception {
        Lease lease = locks.acquire(SEAT);
        runOnNewThread(lease::close).get();
        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isPresent();
    }

    @Test
    void leaseFrameMustBeClosedByThreadThatOpenedIt() throws Exception {
        try (Lease lease = locks.acquire(SEAT)) {
            LeaseFrame frame = lease.enter();
            assertThatThrownBy(() -> runOnNewThread(frame::close).get())
                    .hasCauseInstanceOf(IllegalStateException.class);
            frame.close();
        }
    }

    @Test
    void refusalNamesHolderAndRemedy() throws Exception {
        Lease held = locks.acquireAsync(SEAT).get();
        assertThatExceptionOfType(LockNotAcquiredException.class)
                .isThrownBy(() -> locks.acquire(SEAT, LockOptions.defaults().withWaitAtMost(Duration.ofMillis(20))))
                .withMessageContaining("\"seat\" [A-12]")
                .withMessageContaining(held.holder().toString())
                .withMessageContaining("wait-at-most")
                .satisfies(refused -> assertThat(refused.reason()).isEqualTo(LockNotAcquiredException.Reason.BUSY));
    }

    @Test
    void interruptEndsWaitAndRemovesWaiter() throws Exception {
        Lease held = locks.acquire(SEAT);
        CompletableFuture<Throwable> outcome = new CompletableFuture<>();
        Thread waiter = new Thread(() -> {
            try {
                locks.acquire(SEAT).close();
                outcome.complete(new AssertionError("acquired"));
            } catch (InterruptedException expected) {
                outcome.complete(expected);
            }
        });
        waiter.start();
        awaitWaiters(1);
        waiter.interrupt();

        assertThat(outcome.get()).isInstanceOf(InterruptedException.class);
        assertThat(locks.locks())
                .singleElement()
                .satisfies(status -> assertThat(status.waiting()).isZero());
        held.close();
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void cancelingFutureEndsItsWait() throws Exception {
        Lease held = locks.acquire(SEAT);
        CompletableFuture<Lease> waiting = locks.acquireAsync(SEAT, LockOptions.defaults());
        CompletableFuture<Lease> next = locks.acquireAsync(SEAT, LockOptions.defaults());
        waiting.cancel(true);
        held.close();
        try (Lease lease = next.get()) {
            assertThat(lease.state()).isEqualTo(LeaseState.HELD);
        }
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void asyncCallHoldsLeaseUntilStageCompletes() throws Exception {
        CompletableFuture<String> work = new CompletableFuture<>();
        CompletableFuture<String> result = locks.callAsync(SEAT, LockOptions.defaults(), lease -> work);
        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isEmpty();

        work.complete("sold");

        assertThat(result.get()).isEqualTo("sold");
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void cancelingAsyncCallCancelsWorkAndReleasesLease() {
        CompletableFuture<String> work = new CompletableFuture<>();
        CompletableFuture<String> result = locks.callAsync(SEAT, LockOptions.defaults(), lease -> work);
        result.cancel(true);
        assertThat(work).isCancelled();
        assertThat(locks.locks()).isEmpty();
        assertThatThrownBy(result::get).isInstanceOf(CancellationException.class);
    }

    @Test
    void failingBodyReleasesLease() {
        assertThatThrownBy(() -> locks.run(SEAT, lease -> {
                    throw new java.io.IOException("simulated I/O failure");
                }))
                .isInstanceOf(java.io.IOException.class)
                .hasNoSuppressedExceptions();
        assertThat(locks.locks()).isEmpty();
        CompletableFuture<Object> failing = locks.callAsync(SEAT, LockOptions.defaults(), lease -> {
            throw new IllegalStateException("no stage");
        });
        assertThatThrownBy(failing::get).isInstanceOf(ExecutionException.class);
        assertThat(locks.locks()).isEmpty();
        CompletableFuture<Object> broken = locks.callAsync(SEAT, LockOptions.defaults(), lease -> {
            throw new AssertionError("an error, not an exception");
        });
        assertThatThrownBy(broken::get).hasCauseInstanceOf(AssertionError.class);
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void unrenewedLeaseExpiresAndNotifiesHolder() throws Exception {
        LockOptions shortOptions =
                LockOptions.defaults().withLease(Duration.ofMillis(50)).withRenew(false);
        CompletableFuture<LeaseLoss> reportedLoss = new CompletableFuture<>();
        Lease lease = locks.acquire(SEAT, shortOptions);
        lease.onLost(reportedLoss::complete);

        assertThat(reportedLoss.get().reason()).isEqualTo(LeaseLoss.Reason.EXPIRED);
        assertThat(lease.state()).isEqualTo(LeaseState.LOST);
        assertThatExceptionOfType(LeaseLostException.class).isThrownBy(lease::ensureHeld);
        Lease successor = locks.acquire(SEAT);
        lease.close();
        assertThat(successor.state()).isEqualTo(LeaseState.HELD);
        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isEmpty();
        assertThat(successor.token()).isGreaterThan(lease.token());
    }

    @Test
    void lostLeaseFailsCallWithoutHidingItsException() {
        assertThatExceptionOfType(LeaseLostException.class)
                .isThrownBy(() -> locks.run(SEAT, lease -> locks.revoke(SEAT)));
        assertThatThrownBy(() -> locks.run(SEAT, lease -> {
                    locks.revoke(SEAT);
                    throw new IllegalStateException("body failed");
                }))
                .hasMessage("body failed")
                .satisfies(failure ->
                        assertThat(failure.getSuppressed()).singleElement().isInstanceOf(LeaseLostException.class));
    }

    @Test
    void leaseLossInterruptsBodyAndClearsFlagAfterwards() {
        LockOptions shortOptions = LockOptions.defaults()
                .withLease(Duration.ofMillis(50))
                .withRenew(false)
                .withOnLost(OnLost.INTERRUPT);
        assertThatExceptionOfType(LeaseLostException.class)
                .isThrownBy(() -> locks.run(SEAT, shortOptions, lease -> {
                    while (!Thread.currentThread().isInterrupted()) {
                        Thread.onSpinWait();
                    }
                }));
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void leaseEndsAtMaximumHold() throws Exception {
        LockOptions options = LockOptions.defaults().withMaximumHold(Duration.ofMillis(50));
        Lease lease = locks.acquire(SEAT, options);
        CompletableFuture<LeaseLoss> reportedLoss = new CompletableFuture<>();
        lease.onLost(reportedLoss::complete);
        assertThat(reportedLoss.get().reason()).isEqualTo(LeaseLoss.Reason.MAXIMUM_HOLD);
    }

    @Test
    void shutdownRefusesWaitersAndAwaitsLastLease() throws Exception {
        Lease held = locks.acquire(SEAT);
        CompletableFuture<Lease> waiting = locks.acquireAsync(SEAT, LockOptions.defaults());
        CompletableFuture<Void> shutdown = locks.shutDown();

        assertThatThrownBy(waiting::get)
                .cause()
                .isInstanceOfSatisfying(
                        LockNotAcquiredException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(LockNotAcquiredException.Reason.SHUT_DOWN));
        assertThatThrownBy(() -> locks.acquire(Resource.named("other"))).isInstanceOf(LockNotAcquiredException.class);
        assertThat(shutdown).isNotDone();
        assertThat(held.state()).isEqualTo(LeaseState.HELD);

        held.close();
        shutdown.get();
    }

    @Test
    void requestsBeyondManagerLimitsAreRefused() throws Exception {
        try (DistributedLockManager limitedManager =
                new LockManagerBuilder().maximumWaiting(1).maximumResources(2).build()) {
            Lease held = limitedManager.acquire(Resource.named("one"));
            CompletableFuture<Lease> waiting =
                    limitedManager.acquireAsync(Resource.named("one"), LockOptions.defaults());
            assertThatThrownBy(() -> limitedManager.acquire(Resource.named("one")))
                    .isInstanceOfSatisfying(
                            LockNotAcquiredException.class,
                            full -> assertThat(full.reason()).isEqualTo(LockNotAcquiredException.Reason.FULL));
            held.close();
            waiting.get().close();
            limitedManager.acquire(Resource.named("one"));
            limitedManager.acquire(Resource.named("two"));
            assertThatThrownBy(() -> limitedManager.acquire(Resource.named("three")))
                    .hasMessageContaining("has reached its limit of waiters or resources");
        }
    }

    @Test
    void failingExecutorAndObserverDoNotAffectOthers() throws Exception {
        java.util.concurrent.Executor rejecting = task -> {
            throw new java.util.concurrent.RejectedExecutionException("shut down");
        };
        try (DistributedLockManager manager = new LockManagerBuilder()
                .executor(rejecting)
                .observer(new LockObserver() {
                    @Override
                    public void ended(EndedLease ended) {
                        throw new IllegalStateException("broken observer");
                    }
                })
                .build()) {
            Lease held = manager.acquire(SEAT);
            held.onLost(loss -> {});
            CompletableFuture<Lease> waiting = manager.acquireAsync(SEAT, LockOptions.defaults());
            manager.revoke(SEAT);
            assertThatThrownBy(waiting::get).hasCauseInstanceOf(java.util.concurrent.RejectedExecutionException.class);
            assertThat(held.state()).isEqualTo(LeaseState.LOST);
            try (Lease next = manager.acquire(SEAT)) {
                assertThat(next.state()).isEqualTo(LeaseState.HELD);
            }
        }
    }

    @Test
    void numberOfLossListenersIsLimited() throws Exception {
        try (Lease lease = locks.acquire(SEAT)) {
            for (int i = 0; i < LossListeners.MAX_LISTENERS; i++) {
                lease.onLost(loss -> {});
            }
            assertThatIllegalStateException().isThrownBy(() -> lease.onLost(loss -> {}));
        }
    }

    /** Uses virtual threads if the JDK supports them. */
    @Test
    void thousandThreadsAreMutuallyExclusive() throws Exception {
        AtomicInteger activeHolders = new AtomicInteger();
        AtomicInteger overlaps = new AtomicInteger();
        List<CompletableFuture<Void>> futures = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            Thread.startVirtualThread(() -> {
                try {
                    locks.run(SEAT, lease -> {
                        overlaps.addAndGet(activeHolders.getAndIncrement());
                        activeHolders.decrementAndGet();
                    });
                    done.complete(null);
                } catch (InterruptedException | RuntimeException failure) {
                    done.completeExceptionally(failure);
                }
            });
            futures.add(done);
        }
        for (CompletableFuture<Void> future : futures) {
            future.get();
        }
        assertThat(overlaps).hasValue(0);
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void releasedLocksDoNotAccumulateState() throws Exception {
        var time = new io.coordination.runtime.SystemTimeSource();
        LocalLeaseStore store = new LocalLeaseStore(time);
        try (DistributedLockManager manager =
                new LockManagerBuilder().timeSource(time).store(store).build()) {
            for (int i = 0; i < NAME_COUNT; i++) {
                manager.acquire(Resource.of("order", Integer.toString(i))).close();
            }
            assertThat(store.size()).isLessThanOrEqualTo(LocalLeaseStore.INITIAL_SWEEP_THRESHOLD);
            assertThat(manager.locks()).isEmpty();
            // No resources are held, so the shutdown completes immediately.
            assertThat(manager.shutDown()).isCompleted();
        }
    }

    @Test
    void invalidNamesAreEscapedInMessages() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Resource.named("seat\n12"))
                .withMessageContaining("seat\\u000a12");
        assertThatIllegalArgumentException().isThrownBy(() -> Resource.named(" "));
        assertThatIllegalArgumentException().isThrownBy(() -> Resource.of("seat", "\u0000"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Resource.of("seat", "x".repeat(509)))
                .withMessageContaining("512");
        assertThat(Resource.of("seat", "x".repeat(508)).key()).hasSize(508);
    }

    @Test
    void invalidDurationsAreRejected() {
        LockOptions defaults = LockOptions.defaults();
        for (Duration invalid : List.of(Duration.ZERO, Duration.ofMillis(-1), Duration.ofDays(366))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> defaults.withLease(invalid))
                    .withMessageContaining("lease");
            assertThatIllegalArgumentException().isThrownBy(() -> defaults.withRetryInterval(invalid));
            assertThatIllegalArgumentException().isThrownBy(() -> defaults.withMaximumHold(invalid));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> defaults.withWaitAtMost(Duration.ofMillis(-1)));
        assertThatIllegalArgumentException().isThrownBy(() -> defaults.withMaxRetries(-1));
    }

    private void awaitWaiters(int count) {
        while (locks.locks().stream().mapToInt(LockStatus::waiting).sum() < count) {
            Thread.onSpinWait();
        }
    }

    private static void awaitLoss(Lease lease) {
        CountDownLatch lost = new CountDownLatch(1);
        lease.onLost(loss -> lost.countDown());
        try {
            assertThat(lost.await(30, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static CompletableFuture<Void> runOnNewThread(ThrowingRunnable work) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        work.run();
                        done.complete(null);
                    } catch (Throwable failure) {
                        done.completeExceptionally(failure);
                    }
                })
                .start();
        return done;
    }

    private interface ThrowingRunnable {
        void run() throws Exception;
    }
}
