package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.lock.internal.LeaseListener;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.test.FaultyStore.Fault;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests minimum hold times. {@link MinimumHoldMutationTests} depends on the descriptions of these assertions. */
@Timeout(60)
@Tag("integration")
class MinimumHoldTests extends MinimumHoldFixture {

    @Test
    void holdOutlivesHolderThatCrashesDuringWork() {
        acquire(WITH_MINIMUM_HOLD);
        CompletableFuture<Lease> waiter = remote.acquireAsync(JOB, LONG_WAIT);
        setConnectionFault(Fault.SILENT);

        time.advance(MINIMUM_HOLD.minusMillis(1));
        assertThat(waiter).as("kept after a crash").isNotDone();
        time.advance(Duration.ofMillis(1));
        assertThat(waiter).isCompleted();
    }

    @Test
    void longHoldNeedsOneStoreCall() {
        assertThat(acquire(WITH_MINIMUM_HOLD).closeAndWait()).isTrue();
        CompletableFuture<Lease> next = local.acquireAsync(JOB, LONG_WAIT);

        time.advance(MINIMUM_HOLD.minusMinutes(10));

        assertThat(faultyStore.renewals()).isOne();
        assertThat(next).isNotDone();
        assertThat(local.status(JOB).map(LockStatus::held)).hasValueSatisfying(held -> {
            assertThat(held.state()).isEqualTo(LeaseState.RELEASED);
            assertThat(held.remaining()).isEqualTo(Duration.ofMinutes(10));
        });
        time.advance(Duration.ofMinutes(10));
        assertThat(next).isCompleted();
    }

    @Test
    void holdWithinLeaseNeedsNoStoreCall() {
        assertThat(acquire(NO_WAIT.withMinimumHold(Duration.ofSeconds(25))).closeAndWait())
                .isTrue();

        time.advance(Duration.ofSeconds(24));
        assertThat(isFree()).isFalse();
        time.advance(Duration.ofSeconds(1));

        assertThat(isFree()).isTrue();
        assertThat(faultyStore.renewals()).isZero();
    }

    @Test
    void reentryNeedsNoStoreCall() throws InterruptedException {
        local.run(JOB, WITH_MINIMUM_HOLD, outer -> local.run(JOB, WITH_MINIMUM_HOLD, inner -> {}));

        assertThat(faultyStore.renewals()).isOne();
    }

    @Test
    void failedWriteIsReportedAndRetried() {
        faultyStore.onRenew(Fault.REQUEST_LOST);
        Lease lease = acquire(WITH_MINIMUM_HOLD);
        assertThat(lease.state()).isEqualTo(LeaseState.HELD);
        assertThat(lease.closeAndWait()).as("unconfirmed").isFalse();

        faultyStore.onRenew(Fault.NONE);
        time.advance(Duration.ofSeconds(3));
        crash();

        assertThat(isFree()).as("retried").isFalse();
        assertThat(lease.closeAndWait()).isTrue();
    }

    @Test
    void holdIsUnconfirmedIfStoreDoesNotRespond() {
        faultyStore.onRenew(Fault.SILENT);

        assertThat(acquire(WITH_MINIMUM_HOLD).closeAndWait()).as("unconfirmed").isFalse();
    }

    @Test
    void grantRejectedByGuardHasNoHold() {
        DistributedLockManager guarded =
                builder("guarded", faultyStore).listener(new RejectingGuard()).build();

        assertThat(guarded.acquireAsync(JOB, WITH_MINIMUM_HOLD)).isCompletedExceptionally();
        assertThat(isFree()).as("no work was done").isTrue();
        assertThatIllegalStateException().isThrownBy(() -> guarded.acquire(JOB, WITH_MINIMUM_HOLD));
        assertThat(isFree()).isTrue();
    }

    @Test
    void expiredLeaseIsNotReleased() {
        Lease lease = acquire(WITH_MINIMUM_HOLD);
        faultyStore.onRenew(Fault.REQUEST_LOST);

        time.advance(LEASE);
        assertThat(lease.state()).as("the holder relies on its lease only").isEqualTo(LeaseState.LOST);
        assertThat(lease.closeAndWait()).isTrue();

        assertThat(lease.state()).isEqualTo(LeaseState.LOST);
        assertThat(isFree()).as("kept after the loss").isFalse();
        assertThat(local.status(JOB).map(LockStatus::held).map(LockStatus.Held::state))
                .contains(LeaseState.RELEASED);
        time.advance(MINIMUM_HOLD.minus(LEASE));
        assertThat(isFree()).isTrue();
        assertThat(local.whenIdle()).isDone();
    }

    @Test
    void holdDoesNotRenewNonRenewableLease() {
        Lease lease = acquire(NO_WAIT.withRenew(false));
        time.advance(Duration.ofSeconds(10));
        lease.holdFor(LEASE, MINIMUM_HOLD);

        time.advance(Duration.ofSeconds(20));

        assertThat(lease.state()).as("not renewed").isEqualTo(LeaseState.LOST);
        assertThat(isFree()).isFalse();
    }

    @Test
    void holdForExtendsStoredMinimumHold() {
        Lease lease = acquire(WITH_MINIMUM_HOLD);
        lease.holdFor(MINIMUM_HOLD.multipliedBy(2), MINIMUM_HOLD);
        crash();

        time.advance(MINIMUM_HOLD);

        assertThat(isFree()).as("extended").isFalse();
    }

    @Test
    void shortenedHoldIsNotInheritedByNextHolder() {
        Lease lease = acquire(WITH_MINIMUM_HOLD);
        CompletableFuture<Lease> next = local.acquireAsync(JOB, LONG_WAIT);
        lease.holdFor(Duration.ZERO, MINIMUM_HOLD);

        lease.close();
        assertThat(next).isCompleted();
        crash();

        assertThat(isFree()).as("not inherited").isTrue();
    }

    @Test
    void handoverWritesHoldOfNextHolder() {
        Lease first = acquire(NO_WAIT);
        CompletableFuture<Lease> next = local.acquireAsync(JOB, LONG_WAIT.withMinimumHold(MINIMUM_HOLD));

        first.close();
        assertThat(next).isCompleted();
        assertThat(faultyStore.acquisitions()).isOne();
        crash();

        assertThat(isFree()).isFalse();
    }

    @Test
    void revokedHoldIsReleasedAfterLongOutage() {
        acquire(WITH_MINIMUM_HOLD).close();
        CompletableFuture<Lease> waiter = remote.acquireAsync(JOB, LONG_WAIT);
        setConnectionFault(Fault.REQUEST_LOST);
        assertThat(local.revoke(JOB)).isPresent();
        // Each failed attempt adds another release to retry
        for (int i = 0; i < 20; i++) {
            assertThat(isFree(local, JOB, NO_WAIT)).isFalse();
        }
        time.advance(LEASE.multipliedBy(10));

        setConnectionFault(Fault.NONE);
        time.advance(Duration.ofSeconds(3));

        assertThat(waiter).as("released").isCompleted();
    }

    @Test
    void noHoldIsWrittenWhileWaitingForSecondLock() {
        remote.acquireAsync(REPORT, NO_WAIT).join();
        CompletableFuture<Lease> group =
                local.acquireAllAsync(LockSet.of(List.of(JOB, REPORT), LONG_WAIT.withMinimumHold(MINIMUM_HOLD)));
        assertThat(group).isNotDone();
        assertThat(isFree()).isFalse();

        crash();

        assertThat(isFree()).as("no work was done").isTrue();
    }

    @Test
    void asyncCallWritesHoldsBeforeBodyRuns() {
        CompletableFuture<Boolean> unused =
                local.callAllAsync(LockSet.of(List.of(JOB, REPORT), WITH_MINIMUM_HOLD), lease -> {
                    setConnectionFault(Fault.SILENT);
                    return new CompletableFuture<>();
                });

        crash();

        assertThat(isFree()).as("kept after a crash").isFalse();
        assertThat(isFree(remote, REPORT, NO_WAIT)).isFalse();
    }

    @Test
    void permitReleasedInStoreCanBeAcquiredAgain() {
        LockOptions twoPermits = WITH_MINIMUM_HOLD.withPermits(2);
        for (Lease lease : List.of(acquire(twoPermits), acquire(twoPermits))) {
            lease.close();
            store.release(lease.resource(), ((LeaseHandle) lease).grant().storeLease.ticket, answer -> {});
        }

        assertThat(local.acquireAsync(JOB, twoPermits)).isCompleted();
    }

    @Test
    void shutdownWaitsOnlyForUnconfirmedHold() {
        acquire(WITH_MINIMUM_HOLD).close();
        faultyStore.onRenew(Fault.REQUEST_LOST);
        local.acquireAsync(REPORT, WITH_MINIMUM_HOLD).join().close();

        CompletableFuture<?> idle = local.shutDown();
        assertThat(idle).as("waits for the hold").isNotDone();
        faultyStore.onRenew(Fault.NONE);
        time.advance(Duration.ofSeconds(3));

        assertThat(idle).isDone();
        crash();
        assertThat(isFree()).isFalse();
        assertThat(isFree(remote, REPORT, NO_WAIT)).isFalse();
    }

    @Test
    void wallClockJumpDoesNotEndHold() {
        acquire(WITH_MINIMUM_HOLD).close();

        time.stepWallClock(MINIMUM_HOLD.multipliedBy(2));

        assertThat(isFree(local, JOB, NO_WAIT)).as("the store decides").isFalse();
        assertThat(faultyStore.acquisitions()).as("the store is queried").isEqualTo(2);
    }

    private static final class RejectingGuard implements LeaseListener {

        @Override
        public CompletableFuture<Boolean> check(List<Lease> granted, List<LeaseOwner> waiting) {
            return CompletableFuture.failedFuture(new IllegalStateException("refused"));
        }
    }
}
