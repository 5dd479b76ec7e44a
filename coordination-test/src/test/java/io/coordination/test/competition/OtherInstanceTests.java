package io.coordination.test.competition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockNotAcquiredException.Reason;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the actions of the other instance and their effects on the application. */
@WithOtherInstance
@Timeout(60)
class OtherInstanceTests {

    private static final Resource REPORT = Resource.of("report", "11");
    private static final LockOptions LONG_WAIT = LockOptions.defaults().withWaitAtMost(Duration.ofDays(1));

    @Test
    void heldLockIsRefusedImmediately(DistributedLockManager locks, OtherInstance otherInstance) {
        otherInstance.holds("report", 11);

        assertThatThrownBy(() -> locks.run(REPORT, LONG_WAIT, lease -> {}))
                .isInstanceOfSatisfying(
                        LockNotAcquiredException.class,
                        exception -> assertThat(exception.reason()).isEqualTo(Reason.BUSY))
                .hasMessageContaining("held by other-instance/1 (as the test says)");
        assertThat(locks.acquireAsync(REPORT, LONG_WAIT)).isCompletedExceptionally();
        assertThat(locks.callAsync(REPORT, LONG_WAIT, lease -> CompletableFuture.completedFuture(1)))
                .isCompletedExceptionally();
    }

    @Test
    void tryAcquireOfHeldLockReturnsEmpty(DistributedLockManager locks, OtherInstance otherInstance) throws Exception {
        otherInstance.holds("report");

        assertThat(locks.tryAcquire(Resource.named("report"), LockOptions.defaults()))
                .isEmpty();
    }

    @Test
    void releasedLockIsFree(DistributedLockManager locks, OtherInstance otherInstance) throws Exception {
        otherInstance.holds("report");

        otherInstance.releases("report");
        otherInstance.releases("report");

        assertThat(locks.tryAcquire(Resource.named("report"), LONG_WAIT)).isPresent();
    }

    @Test
    void waiterSeesChangesMadeBeforeTheRelease(DistributedLockManager locks, OtherInstance otherInstance)
            throws Exception {
        AtomicInteger seats = new AtomicInteger(1);
        otherInstance.holds("report", 11).untilAsked(() -> seats.set(0));
        assertThat(seats).hasValue(1);

        int remainingSeats = locks.call(REPORT, LONG_WAIT, lease -> seats.get());

        assertThat(remainingSeats).isZero();
    }

    @Test
    void existingWaiterTriggersTheRelease(DistributedLockManager locks, OtherInstance otherInstance) {
        HeldLock held = otherInstance.holds("report", 11);
        held.failFast = false;
        CompletableFuture<?> waiting = locks.acquireAsync(REPORT, LONG_WAIT);
        assertThat(waiting).isNotDone();

        held.untilAsked();

        assertThat(waiting).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void lockTakenAwayIsReportedAsLost(DistributedLockManager locks, OtherInstance otherInstance) {
        CompletableFuture<LeaseLoss> reportedLoss = new CompletableFuture<>();

        assertThatThrownBy(() -> locks.run(REPORT, lease -> {
                    lease.onLost(reportedLoss::complete);
                    lease.ensureHeld();

                    HeldLock stolenLock = otherInstance.takesAway("report", 11);

                    assertThatThrownBy(lease::ensureHeld).isInstanceOf(LeaseLostException.class);
                    assertThat(stolenLock.token()).isGreaterThan(lease.token());
                }))
                .isInstanceOf(LeaseLostException.class);

        assertThat(reportedLoss)
                .succeedsWithin(Duration.ofMinutes(1))
                .extracting(LeaseLoss::reason)
                .isEqualTo(LeaseLoss.Reason.TAKEN);
        assertThatThrownBy(() -> locks.acquire(REPORT, LONG_WAIT)).isInstanceOf(LockNotAcquiredException.class);
    }

    @Test
    void nonRenewingLeaseCanBeTakenAway(DistributedLockManager locks, OtherInstance otherInstance) {
        assertThatThrownBy(() ->
                        locks.run(REPORT, LONG_WAIT.withRenew(false), lease -> otherInstance.takesAway("report", 11)))
                .isInstanceOf(LeaseLostException.class);
    }

    @Test
    void lockCanBeTakenAwayFromAnotherThread(DistributedLockManager locks, OtherInstance otherInstance) {
        CompletableFuture<?> applicationTask = CompletableFuture.runAsync(() -> {
            try {
                locks.run(REPORT, lease -> {
                    CompletableFuture<LeaseLoss> lost = new CompletableFuture<>();
                    lease.onLost(lost::complete);
                    lost.join();
                });
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });

        otherInstance.takesAway("report", 11);

        assertThat(applicationTask)
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withCauseInstanceOf(LeaseLostException.class);
    }

    @Test
    void noLockIsGrantedWhileDisconnected(DistributedLockManager locks, OtherInstance otherInstance) throws Exception {
        try (var existingLease = locks.acquire(Resource.named("before"))) {
            otherInstance.disconnects();

            assertThatThrownBy(() -> locks.run(REPORT, LONG_WAIT, lease -> {}))
                    .isInstanceOfSatisfying(
                            LockNotAcquiredException.class,
                            exception -> assertThat(exception.reason()).isEqualTo(Reason.STORE_UNAVAILABLE))
                    .hasMessageContaining("the test has disconnected the application from the store");
            existingLease.ensureHeld();
        }

        otherInstance.reconnects();

        locks.run(REPORT, lease -> {});
        locks.run(Resource.named("before"), lease -> {});
    }
}
