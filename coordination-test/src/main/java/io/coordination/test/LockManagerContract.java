package io.coordination.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.EndedLease;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockObserver;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.WakeUps;
import io.coordination.test.FaultyStore.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests for two lock managers on one store, with injected failures. Subclasses supply the store. */
@Timeout(120)
public abstract class LockManagerContract {

    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final LockOptions OPTIONS =
            LockOptions.defaults().withLease(LEASE).withWaitAtMost(Duration.ofSeconds(60));
    private static final LockOptions NO_WAIT = OPTIONS.withWaitAtMost(Duration.ZERO);
    private static final Resource SEAT = Resource.of("seat", "A-12");

    private final List<EndedLease> endedLeases = Collections.synchronizedList(new ArrayList<>());

    private StoreUnderTest fixture;
    private FaultyStore faultyStore;
    private DistributedLockManager local;
    private DistributedLockManager remote;

    /** {@return an empty store} */
    protected abstract StoreUnderTest newStore();

    @BeforeEach
    final void createManagers() {
        fixture = newStore();
        faultyStore = new FaultyStore(fixture.store());
        local = createManager("here", faultyStore);
        remote = createManager("there", fixture.store());
    }

    @AfterEach
    final void closeManagers() {
        local.close();
        remote.close();
    }

    @Test
    void instancesExcludeEachOtherWithIncreasingTokens() throws InterruptedException {
        Lease first = local.acquire(SEAT, NO_WAIT);
        FencingToken firstToken = first.token();
        assertThat(remote.tryAcquire(SEAT, NO_WAIT)).isEmpty();
        first.close();
        fixture.pass(fixture.slack());
        Lease second = remote.acquire(SEAT, NO_WAIT);
        assertThat(second.token()).isGreaterThan(first.token());
        assertThat(first.token()).as("a stale holder sees its own token").isEqualTo(firstToken);
    }

    @Test
    void remoteWaiterIsServedOnRelease() throws InterruptedException {
        Lease held = local.acquire(SEAT, OPTIONS);
        CompletableFuture<Lease> pendingLease = remote.acquireAsync(SEAT, OPTIONS);
        assertThat(pendingLease).isNotDone();
        held.close();
        assertThat(awaitLease(pendingLease).state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void waiterIsServedAfterHolderCrashes() throws InterruptedException {
        Lease crashed = local.acquire(SEAT, OPTIONS);
        faultyStore.onRenew(Fault.SILENT);
        faultyStore.onRelease(Fault.SILENT);
        CompletableFuture<Lease> pendingLease = remote.acquireAsync(SEAT, OPTIONS);
        fixture.pass(LEASE.plusMillis(500).plus(fixture.slack()));
        faultyStore.onRelease(Fault.NONE);
        assertThat(awaitLease(pendingLease).token()).isGreaterThan(crashed.token());
    }

    @Test
    void localHandOverIncreasesTokenWithoutStoreCall() throws InterruptedException {
        Lease lease = local.acquire(SEAT, OPTIONS);
        int acquisitionsBefore = faultyStore.acquisitions();
        for (int i = 0; i < 5; i++) {
            CompletableFuture<Lease> next = local.acquireAsync(SEAT, OPTIONS);
            lease.close();
            Lease successor = awaitLease(next);
            assertThat(successor.token()).isGreaterThan(lease.token());
            lease = successor;
        }
        assertThat(faultyStore.acquisitions()).isEqualTo(acquisitionsBefore);
    }

    @Test
    void localWaitersDoNotStarveAnotherInstance() throws InterruptedException {
        Lease lease = local.acquire(SEAT, OPTIONS);
        CompletableFuture<Lease> remoteRequest = remote.acquireAsync(SEAT, OPTIONS);
        // The holder learns about other waiters when it renews
        fixture.pass(LEASE.dividedBy(2));
        int handOvers = 0;
        CompletableFuture<Lease> next = local.acquireAsync(SEAT, OPTIONS);
        while (handOvers < 2_000) {
            CompletableFuture<Lease> following = local.acquireAsync(SEAT, OPTIONS);
            lease.close();
            if (!next.isDone()) {
                // Each waiter releases immediately, so both are served in either order
                Stream.of(next, following).forEach(pendingLease -> {
                    Object unused = pendingLease.thenAccept(Lease::close);
                });
                break;
            }
            lease = next.join();
            next = following;
            handOvers++;
        }
        assertThat(handOvers).isLessThanOrEqualTo(16);
        awaitLease(remoteRequest).close();
    }

    @Test
    void tokenBlockIsNeverExceeded() throws InterruptedException {
        Lease lease = local.acquire(SEAT, OPTIONS);
        long last = lease.token().value();
        for (int i = 0; i < 3_000; i++) {
            CompletableFuture<Lease> next = local.acquireAsync(SEAT, OPTIONS);
            lease.close();
            lease = awaitLease(next);
            assertThat(lease.token().value()).isGreaterThan(last);
            last = lease.token().value();
        }
        lease.close();
        assertThat(remote.acquire(SEAT, NO_WAIT).token().value()).isGreaterThan(last);
    }

    @Test
    void reentryLeavesNoLeaseBehind() throws InterruptedException {
        local.run(SEAT, OPTIONS, outer -> {
            for (int i = 0; i < 3; i++) {
                try {
                    local.run(SEAT, OPTIONS, inner -> assertThat(inner.token()).isEqualTo(outer.token()));
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
            }
        });
        int renewals = faultyStore.renewals();
        fixture.pass(LEASE.multipliedBy(3));
        assertThat(faultyStore.renewals()).isEqualTo(renewals);
        assertThat(local.locks()).isEmpty();
    }

    @Test
    void heldLeaseIsRenewedUntilReleased() throws InterruptedException {
        Lease lease = local.acquire(SEAT, OPTIONS);
        fixture.pass(LEASE.multipliedBy(3));
        assertThat(lease.state()).isEqualTo(LeaseState.HELD);
        assertThat(remote.tryAcquire(SEAT, NO_WAIT)).isEmpty();
        lease.close();
        fixture.pass(fixture.slack());
        assertThat(remote.tryAcquire(SEAT, NO_WAIT)).isPresent();
    }

    @Test
    void renewalSurvivesTransientFailures() throws InterruptedException {
        for (Fault fault : List.of(Fault.REQUEST_LOST, Fault.REPLY_LOST, Fault.THROWS, Fault.SILENT)) {
            Lease lease = local.acquire(SEAT, OPTIONS);
            faultyStore.onRenew(fault);
            fixture.pass(LEASE.multipliedBy(2).dividedBy(3));
            assertThat(lease.state()).as("while %s", fault).isEqualTo(LeaseState.AT_RISK);
            faultyStore.onRenew(Fault.NONE);
            fixture.pass(LEASE.multipliedBy(2));
            assertThat(lease.state()).as("after %s", fault).isEqualTo(LeaseState.HELD);
            lease.close();
        }
    }

    @Test
    void holderSeesLossBeforeAnotherInstanceAcquires() throws InterruptedException {
        Lease lease = local.acquire(SEAT, OPTIONS);
        CompletableFuture<LeaseLoss> loss = new CompletableFuture<>();
        lease.onLost(loss::complete);
        faultyStore.onRenew(Fault.REQUEST_LOST);
        faultyStore.onRelease(Fault.REQUEST_LOST);
        CompletableFuture<Lease> pendingLease = remote.acquireAsync(SEAT, OPTIONS);
        boolean[] lostFirst = new boolean[1];
        CompletableFuture<Void> orderRecorded =
                pendingLease.thenAccept(next -> lostFirst[0] = lease.state() == LeaseState.LOST);
        fixture.pass(LEASE.plusMillis(500).plus(fixture.slack()));
        faultyStore.onRelease(Fault.NONE);

        awaitLease(pendingLease);
        orderRecorded.join();
        assertThat(lostFirst[0]).isTrue();
        assertThat(loss.join().reason()).isEqualTo(LeaseLoss.Reason.EXPIRED);
        assertThatExceptionOfType(LeaseLostException.class).isThrownBy(lease::ensureHeld);
    }

    @Test
    void staleHandleCannotReleaseSuccessor() throws InterruptedException {
        Lease stale = local.acquire(SEAT, OPTIONS.withRenew(false));
        fixture.pass(LEASE.plusMillis(100).plus(fixture.slack()));
        Lease successor = local.acquire(SEAT, OPTIONS);
        stale.close();
        assertThat(successor.state()).isEqualTo(LeaseState.HELD);
        assertThat(remote.tryAcquire(SEAT, NO_WAIT)).isEmpty();
        assertThat(stale.state()).isEqualTo(LeaseState.LOST);
    }

    @Test
    void failedReleaseIsRetried() throws InterruptedException {
        Lease lease = local.acquire(SEAT, OPTIONS);
        faultyStore.onRelease(Fault.REQUEST_LOST);
        lease.close();
        assertThat(remote.tryAcquire(SEAT, NO_WAIT)).isEmpty();
        faultyStore.onRelease(Fault.NONE);
        fixture.pass(LEASE.dividedBy(2));
        assertThat(remote.tryAcquire(SEAT, NO_WAIT)).isPresent();
        assertThat(local.locks()).isEmpty();
    }

    @Test
    void releaseRetriesStopWhenLeaseExpires() throws InterruptedException {
        Lease lease = local.acquire(SEAT, OPTIONS);
        faultyStore.onRelease(Fault.SILENT);
        lease.close();
        int renewals = faultyStore.renewals();
        fixture.pass(LEASE.plusMillis(500).plus(fixture.slack()));
        assertThat(faultyStore.renewals()).isEqualTo(renewals);
        int releases = faultyStore.releases();
        fixture.pass(LEASE);
        assertThat(faultyStore.releases()).isEqualTo(releases);
        assertThat(remote.tryAcquire(SEAT, NO_WAIT)).isPresent();
        assertThat(local.shutDown()).isCompleted();
    }

    @Test
    void businessExceptionSurvivesFailingRelease() {
        faultyStore.onRelease(Fault.THROWS);
        assertThatExceptionOfType(IllegalArgumentException.class)
                .isThrownBy(() -> local.run(SEAT, OPTIONS, lease -> {
                    throw new IllegalArgumentException("sold out");
                }))
                .withMessage("sold out");
    }

    @Test
    void acquireTimesOutAndBacksOffWhenStoreFails() {
        for (Fault fault : List.of(Fault.REQUEST_LOST, Fault.THROWS, Fault.SILENT)) {
            faultyStore.onAcquire(fault);
            int before = faultyStore.acquisitions();
            CompletableFuture<Lease> pendingLease =
                    local.acquireAsync(SEAT, OPTIONS.withWaitAtMost(Duration.ofSeconds(2)));
            fixture.pass(Duration.ofMillis(2_500).plus(fixture.slack()));
            assertThat(awaitRefusal(pendingLease).reason())
                    .isEqualTo(LockNotAcquiredException.Reason.STORE_UNAVAILABLE);
            assertThat(faultyStore.acquisitions() - before).isBetween(1, 25);
        }
    }

    @Test
    void grantWithLostReplyIsRecovered() {
        faultyStore.onAcquire(Fault.REPLY_LOST);
        CompletableFuture<Lease> pendingLease = local.acquireAsync(SEAT, OPTIONS);
        faultyStore.onAcquire(Fault.NONE);
        fixture.pass(Duration.ofMillis(500).plus(fixture.slack()));
        assertThat(awaitLease(pendingLease).state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void interruptEndsWaitAndWithdrawsRequest() throws InterruptedException {
        Lease held = local.acquire(SEAT, OPTIONS);
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        Thread waiter = new Thread(() -> {
            try {
                remote.acquire(SEAT, OPTIONS).close();
                interrupted.complete(false);
            } catch (InterruptedException e) {
                interrupted.complete(!Thread.currentThread().isInterrupted());
            }
        });
        waiter.start();
        while (remote.locks().isEmpty()) {
            Thread.onSpinWait();
        }

        waiter.interrupt();

        assertThat(interrupted.join()).isTrue();
        held.close();
        fixture.pass(fixture.slack());
        assertThat(local.tryAcquire(SEAT, NO_WAIT)).isPresent();
    }

    @Test
    void grantForCancelledRequestIsReleased() throws InterruptedException {
        faultyStore.onAcquire(Fault.REPLY_LOST);
        CompletableFuture<Lease> pendingLease = local.acquireAsync(SEAT, OPTIONS);
        pendingLease.cancel(true);
        fixture.pass(fixture.slack());
        assertThat(remote.tryAcquire(SEAT, NO_WAIT)).isPresent();
    }

    @Test
    void leasesExpireAfterManagerIsClosed() throws InterruptedException {
        Lease lease = local.acquire(SEAT, OPTIONS);
        local.close();
        fixture.pass(LEASE.plusMillis(500).plus(fixture.slack()));
        assertThat(lease.state()).isEqualTo(LeaseState.LOST);
        assertThat(remote.tryAcquire(SEAT, NO_WAIT)).isPresent();
    }

    @Test
    void suspendedMachineLosesLease() throws InterruptedException {
        if (!(fixture.time() instanceof VirtualTime time)) {
            return;
        }
        Lease lease = local.acquire(SEAT, OPTIONS);
        time.suspend(LEASE);
        assertThat(lease.state()).isEqualTo(LeaseState.LOST);
        time.stepWallClock(LEASE.negated());
        assertThat(lease.state()).as("the loss is permanent").isEqualTo(LeaseState.LOST);
    }

    @Test
    void wallClockJumpShortensLeaseButNeverExtendsIt() throws InterruptedException {
        if (!(fixture.time() instanceof VirtualTime time)) {
            return;
        }
        Lease lease = local.acquire(SEAT, OPTIONS);
        Duration before = lease.remaining();
        time.stepWallClock(Duration.ofMillis(200));
        assertThat(lease.remaining()).isEqualTo(before.minusMillis(200));
        time.stepWallClock(Duration.ofSeconds(-30));
        assertThat(lease.remaining()).isEqualTo(before);
    }

    @Test
    void endedLeaseIsReportedOnceWithItsOutcome() throws InterruptedException {
        local.acquire(SEAT, OPTIONS).close();
        local.acquire(SEAT, OPTIONS.withRenew(false));
        fixture.pass(LEASE.plusMillis(100).plus(fixture.slack()));
        assertThat(endedLeases).extracting(EndedLease::loss).containsExactly(null, LeaseLoss.Reason.EXPIRED);
    }

    // ---- Helpers

    private DistributedLockManager createManager(String nodeId, LeaseStore store) {
        return managerBuilder(fixture, nodeId, store)
                .observer(new LockObserver() {
                    @Override
                    public void ended(EndedLease lease) {
                        endedLeases.add(lease);
                    }
                })
                .build();
    }

    static LockManagerBuilder managerBuilder(StoreUnderTest fixture, String nodeId, LeaseStore store) {
        LockManagerBuilder builder = new LockManagerBuilder()
                .nodeId(nodeId)
                .timeSource(fixture.time())
                .scheduler(fixture.scheduler())
                .executor(Runnable::run)
                .store(store);
        WakeUps wakeUps = fixture.wakeUps();
        return wakeUps == null ? builder : builder.wakeUps(wakeUps);
    }

    /** Waits a bounded time for a lease, advancing the time in small steps. */
    @SuppressWarnings("FutureReturnValueIgnored") // The future is joined at the end
    private Lease awaitLease(CompletableFuture<Lease> pendingLease) {
        CountDownLatch done = new CountDownLatch(1);
        pendingLease.whenComplete((lease, failure) -> done.countDown());
        for (int i = 0; i < 100 && done.getCount() > 0; i++) {
            fixture.pass(Duration.ofMillis(20));
        }
        try {
            assertThat(done.await(30, TimeUnit.SECONDS)).as("served").isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return pendingLease.join();
    }

    private static LockNotAcquiredException awaitRefusal(CompletableFuture<Lease> pendingLease) {
        try {
            pendingLease.join().close();
        } catch (CompletionException failed) {
            assertThat(failed.getCause()).isInstanceOf(LockNotAcquiredException.class);
            return (LockNotAcquiredException) Objects.requireNonNull(failed.getCause());
        }
        throw new AssertionError("Expected a refusal, but the lock was acquired");
    }
}
