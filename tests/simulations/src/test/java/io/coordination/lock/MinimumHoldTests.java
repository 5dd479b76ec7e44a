package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.test.FaultyStore.Fault;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests minimum hold times. {@link MinimumHoldMutationTests} depends on the descriptions of these assertions. */
@Timeout(60)
class MinimumHoldTests extends HoldScript {

    @Test
    void holdOutlivesHolderThatCrashesDuringWork() {
        acquire(HOLDING);
        CompletableFuture<Lease> waiter = remote.acquireAsync(JOB, WAITING);
        setConnection(Fault.SILENT);

        time.advance(HOLD.minusMillis(1));
        assertThat(waiter).as("kept after a crash").isNotDone();
        time.advance(Duration.ofMillis(1));
        assertThat(waiter).isCompleted();
    }

    @Test
    void longHoldCostsOneCall() {
        assertThat(acquire(HOLDING).closeAndWait()).isTrue();
        CompletableFuture<Lease> next = local.acquireAsync(JOB, WAITING);

        time.advance(HOLD.minusMinutes(10));

        assertThat(connection.renewals()).isOne();
        assertThat(next).isNotDone();
        assertThat(local.status(JOB).map(LockStatus::held)).hasValueSatisfying(held -> {
            assertThat(held.state()).isEqualTo(LeaseState.RELEASED);
            assertThat(held.remaining()).isEqualTo(Duration.ofMinutes(10));
        });
        time.advance(Duration.ofMinutes(10));
        assertThat(next).isCompleted();
    }

    @Test
    void holdWithinLeaseCostsNoCall() {
        assertThat(acquire(NO_WAIT.withMinimumHold(Duration.ofSeconds(25))).closeAndWait())
                .isTrue();

        time.advance(Duration.ofSeconds(24));
        assertThat(isFree()).isFalse();
        time.advance(Duration.ofSeconds(1));

        assertThat(isFree()).isTrue();
        assertThat(connection.renewals()).isZero();
    }

    @Test
    void reentryCostsNoCall() throws InterruptedException {
        local.run(JOB, HOLDING, outer -> local.run(JOB, HOLDING, inner -> {}));

        assertThat(connection.renewals()).isOne();
    }

    @Test
    void failedWriteIsReportedAndRetried() {
        connection.onRenew(Fault.REQUEST_LOST);
        Lease lease = acquire(HOLDING);
        assertThat(lease.state()).isEqualTo(LeaseState.HELD);
        assertThat(lease.closeAndWait()).as("unconfirmed").isFalse();

        connection.onRenew(Fault.NONE);
        time.advance(Duration.ofSeconds(3));
        crash();

        assertThat(isFree()).as("retried").isFalse();
        assertThat(lease.closeAndWait()).isTrue();
    }

    @Test
    void unresponsiveStoreConfirmsNoHold() {
        connection.onRenew(Fault.SILENT);

        assertThat(acquire(HOLDING).closeAndWait()).as("unconfirmed").isFalse();
    }

    @Test
    void grantRejectedByGuardHasNoHold() {
        DistributedLockManager guarded =
                builder("guarded", connection).guard(new RejectingGuard()).build();

        assertThat(guarded.acquireAsync(JOB, HOLDING)).isCompletedExceptionally();
        assertThat(isFree()).as("no work was done").isTrue();
        assertThatIllegalStateException().isThrownBy(() -> guarded.acquire(JOB, HOLDING));
        assertThat(isFree()).isTrue();
    }

    @Test
    void expiredLeaseIsNotReleased() {
        Lease lease = acquire(HOLDING);
        connection.onRenew(Fault.REQUEST_LOST);

        time.advance(LEASE);
        assertThat(lease.state()).as("the holder relies on its lease only").isEqualTo(LeaseState.LOST);
        assertThat(lease.closeAndWait()).isTrue();

        assertThat(lease.state()).isEqualTo(LeaseState.LOST);
        assertThat(isFree()).as("kept after the loss").isFalse();
        assertThat(local.status(JOB).map(LockStatus::held).map(LockStatus.Held::state))
                .contains(LeaseState.RELEASED);
        time.advance(HOLD.minus(LEASE));
        assertThat(isFree()).isTrue();
        assertThat(local.whenIdle()).isDone();
    }

    @Test
    void holdDoesNotRenewNonRenewableLease() {
        Lease lease = acquire(NO_WAIT.withRenew(false));
        time.advance(Duration.ofSeconds(10));
        lease.holdFor(LEASE, HOLD);

        time.advance(Duration.ofSeconds(20));

        assertThat(lease.state()).as("not renewed").isEqualTo(LeaseState.LOST);
        assertThat(isFree()).isFalse();
    }

    @Test
    void holdForExtendsStoredHold() {
        Lease lease = acquire(HOLDING);
        lease.holdFor(HOLD.multipliedBy(2), HOLD);
        crash();

        time.advance(HOLD);

        assertThat(isFree()).as("extended").isFalse();
    }

    @Test
    void shortenedHoldIsNotInheritedByNextHolder() {
        Lease lease = acquire(HOLDING);
        CompletableFuture<Lease> next = local.acquireAsync(JOB, WAITING);
        lease.holdFor(Duration.ZERO, HOLD);

        lease.close();
        assertThat(next).isCompleted();
        crash();

        assertThat(isFree()).as("not inherited").isTrue();
    }

    @Test
    void handoverWritesHoldOfNextHolder() {
        Lease first = acquire(NO_WAIT);
        CompletableFuture<Lease> next = local.acquireAsync(JOB, WAITING.withMinimumHold(HOLD));

        first.close();
        assertThat(next).isCompleted();
        assertThat(connection.acquisitions()).isOne();
        crash();

        assertThat(isFree()).isFalse();
    }

    @Test
    void revokedHoldIsReleasedAfterLongOutage() {
        acquire(HOLDING).close();
        CompletableFuture<Lease> waiter = remote.acquireAsync(JOB, WAITING);
        setConnection(Fault.REQUEST_LOST);
        assertThat(local.revoke(JOB)).isPresent();
        // Each failed attempt adds another release to retry
        for (int i = 0; i < 20; i++) {
            assertThat(isFree(local, JOB, NO_WAIT)).isFalse();
        }
        time.advance(LEASE.multipliedBy(10));

        setConnection(Fault.NONE);
        time.advance(Duration.ofSeconds(3));

        assertThat(waiter).as("released").isCompleted();
    }

    @Test
    void noHoldIsWrittenWhileWaitingForSecondLock() {
        remote.acquireAsync(REPORT, NO_WAIT).join();
        CompletableFuture<Lease> group =
                local.acquireAllAsync(LockSet.of(List.of(JOB, REPORT), WAITING.withMinimumHold(HOLD)));
        assertThat(group).isNotDone();
        assertThat(isFree()).isFalse();

        crash();

        assertThat(isFree()).as("no work was done").isTrue();
    }

    @Test
    void asyncCallWritesHoldsBeforeBodyRuns() {
        CompletableFuture<Boolean> unused = local.callAllAsync(LockSet.of(List.of(JOB, REPORT), HOLDING), lease -> {
            setConnection(Fault.SILENT);
            return new CompletableFuture<>();
        });

        crash();

        assertThat(isFree()).as("kept after a crash").isFalse();
        assertThat(isFree(remote, REPORT, NO_WAIT)).isFalse();
    }

    @Test
    void permitReleasedInStoreCanBeAcquiredAgain() {
        LockOptions twoPermits = HOLDING.withPermits(2);
        for (Lease lease : List.of(acquire(twoPermits), acquire(twoPermits))) {
            lease.close();
            store.release(lease.resource(), ((LeaseHandle) lease).grant().tenure.ticket, answer -> {});
        }

        assertThat(local.acquireAsync(JOB, twoPermits)).isCompleted();
    }

    @Test
    void shutdownWaitsOnlyForUnconfirmedHold() {
        acquire(HOLDING).close();
        connection.onRenew(Fault.REQUEST_LOST);
        local.acquireAsync(REPORT, HOLDING).join().close();

        CompletableFuture<?> idle = local.shutDown();
        assertThat(idle).as("waits for the hold").isNotDone();
        connection.onRenew(Fault.NONE);
        time.advance(Duration.ofSeconds(3));

        assertThat(idle).isDone();
        crash();
        assertThat(isFree()).isFalse();
        assertThat(isFree(remote, REPORT, NO_WAIT)).isFalse();
    }

    @Test
    void wallClockJumpDoesNotEndHold() {
        acquire(HOLDING).close();

        time.stepWallClock(HOLD.multipliedBy(2));

        assertThat(isFree(local, JOB, NO_WAIT)).as("the store decides").isFalse();
        assertThat(connection.acquisitions()).as("the store is queried").isEqualTo(2);
    }

    @Test
    void holdIsRewrittenIfRenewalsShortenLease() {
        RenewalRecordingStore shortening = new RenewalRecordingStore();
        Lease lease =
                builder("old", shortening).build().acquireAsync(JOB, HOLDING).join();
        time.advance(Duration.ofMinutes(1));

        lease.close();

        assertThat(shortening.length).as("written again").isEqualTo(HOLD.minusMinutes(1));
    }

    private static final class RejectingGuard implements LeaseGuard {

        @Override
        public boolean guards(String name) {
            return true;
        }

        @Override
        public CompletableFuture<?> check(List<Lease> leases) {
            return CompletableFuture.failedFuture(new IllegalStateException("refused"));
        }

        @Override
        public Runnable waits(Consumer<String> refuse) {
            return () -> {};
        }
    }

    private final class RenewalRecordingStore implements LeaseStore {

        Duration length = Duration.ZERO;

        @Override
        public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
            store.acquire(request, reply);
        }

        @Override
        public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
            length = request.lease();
            store.renew(request, reply);
        }

        @Override
        public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
            store.release(resource, ticket, reply);
        }
    }
}
