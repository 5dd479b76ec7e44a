package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.internal.FenceableLease;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests deadlock detection with real threads that block on locks. A {@link LeaseFrame} marks a thread as the holder of
 * a lease. Virtual time does not advance automatically, so no wait ends with a timeout.
 */
@Timeout(60)
@SuppressWarnings("try") // Leases and frames are declared only to be closed
class DeadlockTests {

    private static final Resource A = account(0);
    private static final Resource B = account(1);
    private static final LockOptions OPTIONS = LockOptions.defaults();
    private static final Duration LONG_WAIT = Duration.ofMillis(1500);

    private final VirtualTime time = new VirtualTime();
    private final DistributedLockManager locks =
            new LockManagerBuilder().timeSource(time).scheduler(time).build();

    @AfterEach
    void close() {
        locks.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 200})
    void cycleOfAnyLengthHasOneVictim(int length) throws Exception {
        for (int round = 0; round < 400 / length; round++) {
            CyclicBarrier barrier = new CyclicBarrier(length);
            List<CallerThread> callers = IntStream.range(0, length)
                    .mapToObj(i -> new CallerThread(
                            "t" + i,
                            () -> locks.call(account(i), OPTIONS, first -> {
                                barrier.await();
                                return acquireAndRelease(account((i + 1) % length));
                            })))
                    .toList();

            assertThat(callers.stream().map(CallerThread::outcome).filter(outcome -> !outcome.equals("done")))
                    .singleElement()
                    .isInstanceOf(LockDeadlockException.class);
        }
        assertThat(locks.locks()).isEmpty();
    }

    @Test
    void exceptionShowsCycleAndRemedy() throws Exception {
        Object outcome = locks.call(B, OPTIONS, held -> {
            CallerThread other =
                    startBlockedCaller("other", () -> locks.call(A, OPTIONS, first -> acquireAndRelease(B)));
            acquireAndRelease(A);
            return other.outcome();
        });

        assertThat(outcome).isInstanceOfSatisfying(LockNotAcquiredException.class, refused -> {
            assertThat(refused.reason()).isEqualTo(LockNotAcquiredException.Reason.BUSY);
            assertThat(refused.resource()).isEqualTo(B);
            assertThat(refused)
                    .hasMessageContaining(") holds " + B + " and waits for " + A + "; local/")
                    .hasMessageContaining("(other) holds " + A + " and waits for " + B)
                    .hasMessageContaining("Take the locks in one call");
        });
    }

    @Test
    void callerWithEarliestTimeoutIsVictim() throws Exception {
        LockOptions shortWait = OPTIONS.withWaitAtMost(Duration.ofMillis(100));
        CallerThread longWaiter;
        try (Lease lease = locks.acquire(B);
                LeaseFrame frame = lease.enter()) {
            longWaiter = startBlockedCaller("patient", () -> locks.call(A, OPTIONS, first -> acquireAndRelease(B)));

            assertThat(locks.tryAcquire(A, shortWait)).isEmpty();
        }

        assertThat(longWaiter.outcome()).isEqualTo("done");
    }

    @Test
    void callerQueuedBehindCycleIsNotRefused() throws Exception {
        LockOptions shortWait = OPTIONS.withWaitAtMost(Duration.ofSeconds(1));
        List<CallerThread> callers = new ArrayList<>();
        locks.run(B, held -> {
            callers.add(startBlockedCaller("victim", () -> locks.call(A, OPTIONS, first -> acquireAndRelease(B))));
            callers.add(startBlockedCaller(
                    "behind",
                    () -> locks.call(account(2), OPTIONS, first -> locks.call(A, shortWait, second -> "done"))));
            acquireAndRelease(A);
        });

        assertThat(callers.get(0).outcome()).isInstanceOf(LockDeadlockException.class);
        assertThat(callers.get(1).outcome()).isEqualTo("done");
    }

    @Test
    void threadThatEntersLeaseBecomesHolder() throws Exception {
        Lease sharedLease = locks.acquireAsync(A, OPTIONS).join();
        Object outcome = locks.call(B, OPTIONS, held -> {
            CallerThread other = startBlockedCaller("other", () -> {
                try (sharedLease;
                        LeaseFrame frame = sharedLease.enter()) {
                    return acquireAndRelease(B);
                }
            });
            acquireAndRelease(A);
            return other.outcome();
        });

        assertThat(outcome).isInstanceOf(LockDeadlockException.class);
    }

    @Test
    void cycleOfLeasesThatMayHaveBeenPassedOnIsNotBroken() throws Exception {
        CompletableFuture<Lease> passedOn = new CompletableFuture<>();
        CompletableFuture<Void> bothAcquired = new CompletableFuture<>();
        CallerThread first = startBlockedCaller("first", () -> {
            passedOn.complete(locks.acquire(A));
            bothAcquired.join();
            return acquireAndRelease(B);
        });
        CallerThread second = startBlockedCaller("second", () -> acquireBothWithoutFrame(B, bothAcquired, A));
        bothAcquired.complete(null);
        awaitWaiter(A, second);
        awaitWaiter(B, first);

        time.advance(LONG_WAIT.multipliedBy(2));
        passedOn.join().close();

        assertThat(List.of(first.outcome(), second.outcome())).containsOnly("done");
    }

    @Test
    void cycleOfConfinedLeasesIsBroken() throws Exception {
        CompletableFuture<Void> bothAcquired = new CompletableFuture<>();
        CallerThread first = startBlockedCaller("first", () -> acquireBothWithoutFrame(A, bothAcquired, B));
        CallerThread second = startBlockedCaller("second", () -> acquireBothWithoutFrame(B, bothAcquired, A));
        bothAcquired.complete(null);

        assertThat(List.of(first.outcome(), second.outcome()))
                .filteredOn(outcome -> !outcome.equals("done"))
                .singleElement()
                .isInstanceOf(LockDeadlockException.class);
    }

    @Test
    void threadMayWaitForOwnLeaseThatAnotherThreadCloses() throws Exception {
        CompletableFuture<Lease> sharedLease = new CompletableFuture<>();
        CallerThread caller = startBlockedCaller("caller", () -> {
            sharedLease.complete(locks.acquire(A));
            return acquireAndRelease(A);
        });

        time.advance(LONG_WAIT.multipliedBy(2));
        sharedLease.join().close();

        assertThat(caller.outcome()).isEqualTo("done");
    }

    /** An annotated method that returns a stage leaves its lease in this state. */
    @Test
    void leaseIsNotHeldByThreadAfterItsFrameCloses() throws Exception {
        Lease blocker = locks.acquireAsync(account(2), OPTIONS).join();
        assertNoDeadlock(lease -> {
            try (LeaseFrame frame = lease.enter()) {
                // Blocking on another lock makes this thread's frame visible to deadlock detection
                Thread waiting = Thread.currentThread();
                new CallerThread("remover", () -> {
                    while (waiting.getState() != Thread.State.WAITING) {
                        Thread.yield();
                    }
                    return blocker.closeAndWait();
                });
                acquireAndRelease(account(2));
            }
            return acquireAndRelease(B);
        });
    }

    @Test
    void closedLeaseIsNotHeldDespiteOpenFrame() throws Exception {
        assertNoDeadlock(lease -> {
            Lease inner = lease.reenter();
            try (LeaseFrame frame = inner.enter()) {
                inner.close();
                return acquireAndRelease(B);
            }
        });
    }

    /** One thread acquires a handle on A, which the test closes, and then waits for B. The holder of B waits for A. */
    private void assertNoDeadlock(LockedBody<String, Exception> acquireB) {
        CompletableFuture<Lease> sharedLease = new CompletableFuture<>();
        CompletableFuture<Void> proceed = new CompletableFuture<>();
        CallerThread first = startBlockedCaller("first", () -> {
            sharedLease.complete(locks.acquire(A));
            proceed.join();
            return acquireB.run(sharedLease.join());
        });
        CallerThread second = startBlockedCaller("second", () -> locks.call(B, OPTIONS, held -> acquireAndRelease(A)));
        proceed.complete(null);
        awaitWaiter(B, first);

        time.advance(LONG_WAIT);
        sharedLease.join().close();

        assertThat(List.of(first.outcome(), second.outcome())).containsOnly("done");
    }

    @Test
    void threadWithoutLeasesIsNotTracked() throws Exception {
        CallerThread caller;
        try (Lease held = locks.acquire(A)) {
            caller = startBlockedCaller("caller", () -> acquireAndRelease(B) + acquireAndRelease(A));
            time.advance(LONG_WAIT);

            assertThat(LockManagerBuilder.findLongWaits(locks).orElseThrow().list())
                    .isEmpty();
        }
        assertThat(caller.outcome()).isEqualTo("donedone");
    }

    private String acquireAndRelease(Resource resource) throws InterruptedException {
        return locks.call(resource, OPTIONS, lease -> "done");
    }

    private String acquireBothWithoutFrame(Resource first, CompletableFuture<Void> proceed, Resource second)
            throws InterruptedException {
        try (Lease lease = locks.acquire(first)) {
            ((FenceableLease) lease).confineToThread();
            proceed.join();
            return acquireAndRelease(second);
        }
    }

    private void awaitWaiter(Resource resource, CallerThread caller) {
        while (locks.status(resource).map(LockStatus::waiting).orElse(0) == 0 && !caller.task.isDone()) {
            Thread.yield();
        }
        caller.awaitBlocked();
    }

    private static Resource account(int number) {
        return Resource.of("account", Integer.toString(number));
    }

    private static CallerThread startBlockedCaller(String name, Callable<Object> work) {
        CallerThread caller = new CallerThread(name, work);
        caller.awaitBlocked();
        return caller;
    }

    private static final class CallerThread {
        private final FutureTask<Object> task;
        private final Thread thread;

        CallerThread(String name, Callable<Object> work) {
            task = new FutureTask<>(work);
            thread = new Thread(task, name);
            thread.setDaemon(true);
            thread.start();
        }

        /** Waits until the thread is parked on a future, as it is while it waits for a lock. */
        void awaitBlocked() {
            while (!task.isDone()
                    && !Optional.ofNullable(LockSupport.getBlocker(thread))
                            .map(blocker -> blocker.getClass().getEnclosingClass() == CompletableFuture.class)
                            .orElse(false)) {
                Thread.yield();
            }
        }

        /** Returns the result or the exception. */
        Object outcome() {
            try {
                return task.get();
            } catch (ExecutionException failure) {
                return failure.getCause();
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }
    }
}
