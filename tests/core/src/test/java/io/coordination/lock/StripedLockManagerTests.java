package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.test.FaultyStore;
import io.coordination.test.FaultyStore.Fault;
import io.coordination.test.VirtualTime;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the lock manager in virtual time: its status reporting, limits, {@link LeaseFrame lease frames} (scopes that
 * bind a lease to a thread) and futures.
 */
@Timeout(60)
class StripedLockManagerTests {

    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final LockOptions OPTIONS = LockOptions.defaults().withLease(LEASE);
    private static final LockOptions NO_WAIT = OPTIONS.withWaitAtMost(Duration.ZERO);
    private static final LockOptions NO_RENEWAL = OPTIONS.withRenew(false);
    private static final Resource SEAT = Resource.named("seat");

    private final VirtualTime time = new VirtualTime();
    private final LocalLeaseStore store = new LocalLeaseStore(time);
    private final FaultyStore faultyStore = new FaultyStore(store);
    private final DistributedLockManager locks =
            builder("here").store(faultyStore).build();

    @Test
    void statusReportsHolderAndTimes() throws InterruptedException {
        Instant since = wallClock();
        Lease lease = locks.acquire(SEAT, OPTIONS);
        time.advance(Duration.ofMillis(500));
        assertThat(locks.locks())
                .containsExactly(new LockStatus(
                        SEAT,
                        new LockStatus.Held(
                                lease.holder(),
                                lease.token(),
                                since,
                                Duration.ofMillis(500),
                                LEASE.minusMillis(550),
                                LeaseState.HELD),
                        0,
                        null,
                        null));

        DistributedLockManager otherManager =
                builder("there").store(faultyStore).build();
        CompletableFuture<Lease> waiting = otherManager.acquireAsync(SEAT, OPTIONS);
        assertThat(waiting).isNotDone();
        assertThat(otherManager.locks())
                .containsExactly(new LockStatus(SEAT, null, 1, lease.holder().toString(), null));
        assertThat(otherManager.status(SEAT)).contains(otherManager.locks().get(0));
        assertThat(otherManager.status(Resource.named("other"))).isEmpty();
    }

    @Test
    void leaseHasDescriptiveToString() throws InterruptedException {
        Lease lease = locks.acquire(SEAT, NO_RENEWAL);
        Holder holder = lease.holder();
        assertThat(holder)
                .hasToString(holder.process() + " (" + Thread.currentThread().getName() + ")");
        assertThat(lease)
                .hasToString("Lease on " + SEAT + " with token " + lease.token() + ", HELD, held by " + holder);
        assertThat(new Ticket(7, holder.process())).hasToString(holder.process() + "@7");
        time.advance(LEASE);
        assertThatThrownBy(lease::ensureHeld)
                .hasMessageContaining(SEAT.toString())
                .hasMessageContaining("its deadline passed without a successful renewal");
    }

    @Test
    void remainingTimeIsZeroAfterLeaseEnds() throws InterruptedException {
        Lease closedLease = locks.acquire(SEAT, OPTIONS);
        closedLease.close();
        assertThat(closedLease.remaining()).isZero();

        Lease lease = locks.acquire(SEAT, OPTIONS);
        faultyStore.onRenew(Fault.THROWS);
        time.advance(LEASE.dividedBy(3));
        assertThat(lease.state()).isEqualTo(LeaseState.AT_RISK);
        assertThat(lease.remaining()).isEqualTo(LEASE.minus(LEASE.dividedBy(3)).minusMillis(50));
        time.advance(LEASE);
        assertThat(lease.remaining()).isZero();
    }

    @Test
    void singleAttemptFailsImmediatelyIfStoreThrows() {
        faultyStore.onAcquire(Fault.THROWS);
        CompletableFuture<Lease> attempt = locks.acquireAsync(SEAT, NO_WAIT);
        assertThat(assertNotAcquired(attempt)).satisfies(refused -> {
            assertThat(refused.reason()).isEqualTo(LockNotAcquiredException.Reason.STORE_UNAVAILABLE);
            assertThat(refused.resource()).isEqualTo(SEAT);
        });
    }

    @Test
    void refusalReportsWaitTime() throws InterruptedException {
        locks.acquire(SEAT, OPTIONS);
        CompletableFuture<Lease> waiting = locks.acquireAsync(SEAT, OPTIONS.withWaitAtMost(Duration.ofSeconds(1)));
        time.advance(Duration.ofSeconds(1));
        assertThat(assertNotAcquired(waiting)).hasMessageContaining("within 1000 ms");
    }

    @Test
    void timeoutNamesTheBusyLockWhileTheNextRequestIsUnanswered() throws InterruptedException {
        Lease first = locks.acquire(SEAT, OPTIONS);
        CompletableFuture<Lease> waiting = locks.acquireAsync(SEAT, OPTIONS.withWaitAtMost(Duration.ofSeconds(1)));
        time.advance(Duration.ofMillis(990));
        faultyStore.onAcquire(Fault.SILENT);
        locks.revoke(SEAT);
        time.advance(Duration.ofMillis(10));

        assertThat(assertNotAcquired(waiting)).hasMessageContaining("held by " + first.holder());
    }

    @Test
    void waitersForOneLockLeaveRoomForOthers() throws InterruptedException {
        locks.acquire(SEAT, OPTIONS);
        assertThat(Stream.generate(() -> locks.acquireAsync(SEAT, OPTIONS)).limit(10_000))
                .noneMatch(CompletableFuture::isDone);
        assertThat(assertNotAcquired(locks.acquireAsync(SEAT, OPTIONS)).reason())
                .isEqualTo(LockNotAcquiredException.Reason.FULL);

        Resource other = Resource.named("other");
        Lease free = locks.acquire(other, OPTIONS);
        CompletableFuture<Lease> next = locks.acquireAsync(other, OPTIONS);
        free.close();
        assertThat(next).isCompleted();
    }

    @Test
    void refusedAndCanceledWaitersFreeTheirSlots() throws InterruptedException {
        DistributedLockManager limitedManager =
                builder("small").maximumWaiting(1).build();
        limitedManager.acquire(SEAT, OPTIONS);
        for (int i = 0; i < 3; i++) {
            assertThat(limitedManager.tryAcquire(SEAT, NO_WAIT)).isEmpty();
            assertThat(limitedManager.acquireAsync(SEAT, OPTIONS).cancel(true)).isTrue();
        }
        assertThat(limitedManager.acquireAsync(SEAT, OPTIONS)).isNotDone();
        assertThat(assertNotAcquired(limitedManager.acquireAsync(SEAT, OPTIONS)).reason())
                .isEqualTo(LockNotAcquiredException.Reason.FULL);
    }

    @Test
    void waiterAdmittedJustBeforeShutdownIsRefused() throws InterruptedException {
        AtomicReference<Runnable> onNextClockRead = new AtomicReference<>(() -> {});
        TimeSource clock = () -> {
            onNextClockRead.getAndSet(() -> {}).run();
            return time.now();
        };
        DistributedLockManager manager = builder("closing").timeSource(clock).build();
        manager.acquire(SEAT, OPTIONS);
        AtomicReference<CompletableFuture<Lease>> attempt = new AtomicReference<>();
        Thread lateThread = new Thread(() -> attempt.set(manager.acquireAsync(SEAT, OPTIONS)));
        onNextClockRead.set(() -> {
            // This thread holds the lock of the stripe (the manager's partition for this resource), so the other thread
            // is admitted and then blocks until the shutdown has processed the stripe.
            lateThread.start();
            while (lateThread.isAlive() && lateThread.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            assertThat(manager.shutDown()).isNotDone();
        });

        assertThat(manager.locks()).hasSize(1);
        lateThread.join();

        assertThat(assertNotAcquired(attempt.get()).reason()).isEqualTo(LockNotAcquiredException.Reason.SHUT_DOWN);
    }

    @Test
    void futureCompletedByCallerReleasesTheLease() throws InterruptedException {
        Lease held = locks.acquire(SEAT, OPTIONS);
        CompletableFuture<Lease> waiting = locks.acquireAsync(SEAT, OPTIONS);
        waiting.completeExceptionally(new TimeoutException("the caller's own timeout"));
        held.close();
        assertThat(locks.locks()).isEmpty();
        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isPresent();
    }

    @Test
    void lostLeaseFailsAsyncCallWithoutHidingItsException() {
        CompletableFuture<String> work = new CompletableFuture<>();
        CompletableFuture<String> result = locks.callAsync(SEAT, NO_RENEWAL, lease -> work);
        CompletableFuture<String> failingWork = new CompletableFuture<>();
        CompletableFuture<String> failed = locks.callAsync(Resource.named("other"), NO_RENEWAL, lease -> failingWork);
        time.advance(LEASE);

        work.complete("sold");
        failingWork.completeExceptionally(new IllegalStateException("own"));

        assertThatThrownBy(result::join).hasCauseInstanceOf(LeaseLostException.class);
        assertThatThrownBy(failed::join)
                .cause()
                .hasMessage("own")
                .satisfies(failure ->
                        assertThat(failure.getSuppressed()).singleElement().isInstanceOf(LeaseLostException.class));
    }

    @Test
    void onlyRunningAsyncCallCanBeCanceled() {
        CompletableFuture<String> running = locks.callAsync(SEAT, OPTIONS, lease -> new CompletableFuture<>());
        assertThat(running.cancel(true)).isTrue();
        CompletableFuture<String> done =
                locks.callAsync(SEAT, OPTIONS, lease -> CompletableFuture.completedFuture("sold"));
        assertThat(done.cancel(true)).isFalse();
        assertThat(done).isCompletedWithValue("sold");
    }

    @Test
    void callReturnsResultOfBody() throws InterruptedException {
        String result = locks.call(SEAT, OPTIONS, lease -> "sold");
        assertThat(result).isEqualTo("sold");
    }

    @Test
    void lostLeaseCannotBeEntered() throws InterruptedException {
        Lease lease = locks.acquire(SEAT, NO_RENEWAL);
        time.advance(LEASE);
        assertThatExceptionOfType(LeaseLostException.class).isThrownBy(lease::enter);
        assertThat(locks.current()).isEmpty();
    }

    @Test
    void framesCanBeClosedInAnyOrder() throws InterruptedException {
        Resource middle = Resource.named("middle");
        Lease inner = locks.acquire(Resource.named("inner"), OPTIONS);
        LeaseFrame outerFrame = locks.acquire(SEAT, OPTIONS).enter();
        LeaseFrame middleFrame = locks.acquire(middle, OPTIONS).enter();
        LeaseFrame innerFrame = inner.enter();

        outerFrame.close();
        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).as("its frame is closed").isEmpty();
        assertThat(locks.tryAcquire(middle, NO_WAIT))
                .as("the middle frame is open")
                .isPresent();
        middleFrame.close();
        assertThat(locks.tryAcquire(middle, NO_WAIT)).isEmpty();
        assertThat(locks.current()).containsSame(inner);
        innerFrame.close();
        assertThat(locks.current()).isEmpty();
    }

    @Test
    void closedFramesRemoveTheirInterruptListeners() throws InterruptedException {
        Lease lease = locks.acquire(SEAT, OPTIONS.withOnLost(OnLost.INTERRUPT));
        for (int i = 0; i <= LossListeners.MAX_LISTENERS; i++) {
            lease.enter().close();
        }
        lease.onLost(loss -> {});
        assertThat(lease.state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void managerSubscribesToWakeUpsOfTheStore() throws InterruptedException {
        DistributedLockManager otherManager = builder("there").store(store).build();
        Lease held = locks.acquire(SEAT, OPTIONS);
        CompletableFuture<Lease> waiting = otherManager.acquireAsync(SEAT, OPTIONS);
        held.close();
        assertThat(waiting).as("without time passing").isCompleted();
    }

    @Test
    void closeUnsubscribesWakeUpsButKeepsCustomScheduler() {
        AtomicInteger subscriptions = new AtomicInteger();
        AtomicInteger schedulerCloseCount = new AtomicInteger();
        Scheduler scheduler = new Scheduler() {
            @Override
            public Scheduled at(long nanos, Runnable task) {
                return time.at(nanos, task);
            }

            @Override
            public void close() {
                schedulerCloseCount.incrementAndGet();
            }
        };
        DistributedLockManager manager = builder("hinted")
                .store(store)
                .scheduler(scheduler)
                .wakeUps(listener -> {
                    subscriptions.incrementAndGet();
                    return subscriptions::decrementAndGet;
                })
                .build();
        assertThat(subscriptions).hasValue(1);

        manager.close();

        assertThat(subscriptions).hasValue(0);
        assertThat(schedulerCloseCount).hasValue(0);
    }

    @Test
    void builderAppliesDefaultsAndRejectsZeroLimits() {
        LockManagerBuilder builder = builder("built");
        assertThat(builder.defaultOptions(OPTIONS).build().optionsFor(SEAT)).isEqualTo(OPTIONS);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.maximumWaiting(0))
                .withMessageContaining("maximumWaiting");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.maximumResources(0))
                .withMessageContaining("maximumResources");
    }

    // ---- helpers

    private LockManagerBuilder builder(String nodeId) {
        return new LockManagerBuilder()
                .nodeId(nodeId)
                .timeSource(time)
                .scheduler(time)
                .executor(Runnable::run);
    }

    private Instant wallClock() {
        return Instant.EPOCH.plusNanos(time.now().micros() * 1_000);
    }

    private static LockNotAcquiredException assertNotAcquired(CompletableFuture<Lease> attempt) {
        assertThat(attempt).isCompletedExceptionally();
        CompletionException failed = Objects.requireNonNull(catchJoinFailure(attempt));
        return (LockNotAcquiredException) Objects.requireNonNull(failed.getCause());
    }

    private static CompletionException catchJoinFailure(CompletableFuture<Lease> attempt) {
        try {
            attempt.join().close();
        } catch (CompletionException failed) {
            return failed;
        }
        throw new AssertionError("The lock was unexpectedly acquired");
    }
}
