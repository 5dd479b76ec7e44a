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
    void heldLockIsRefusedImmediately(DistributedLockManager locks, OtherInstance other) {
        other.holds("report", 11);

        assertThatThrownBy(() -> locks.run(REPORT, LONG_WAIT, lease -> {}))
                .isInstanceOfSatisfying(
                        LockNotAcquiredException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Reason.BUSY))
                .hasMessageContaining("held by other-instance/1 (as the test says)");
        assertThat(locks.acquireAsync(REPORT, LONG_WAIT)).isCompletedExceptionally();
        assertThat(locks.callAsync(REPORT, LONG_WAIT, lease -> CompletableFuture.completedFuture(1)))
                .isCompletedExceptionally();
    }

    @Test
    void tryAcquireOfHeldLockReturnsEmpty(DistributedLockManager locks, OtherInstance other) throws Exception {
        other.holds("report");

        assertThat(locks.tryAcquire(Resource.named("report"), LockOptions.defaults()))
                .isEmpty();
    }

    @Test
    void releasedLockIsFree(DistributedLockManager locks, OtherInstance other) throws Exception {
        other.holds("report");

        other.releases("report");
        other.releases("report");

        assertThat(locks.tryAcquire(Resource.named("report"), LONG_WAIT)).isPresent();
    }

    @Test
    void waiterSeesFinalActionOfUntilAsked(DistributedLockManager locks, OtherInstance other) throws Exception {
        AtomicInteger seats = new AtomicInteger(1);
        other.holds("report", 11).untilAsked(() -> seats.set(0));
        assertThat(seats).hasValue(1);

        int remainingSeats = locks.call(REPORT, LONG_WAIT, lease -> seats.get());

        assertThat(remainingSeats).isZero();
    }

    @Test
    void existingWaiterIsServedByUntilAsked(DistributedLockManager locks, OtherInstance other) {
        HeldLock held = other.holds("report", 11);
        held.failsFast = false;
        CompletableFuture<?> waiting = locks.acquireAsync(REPORT, LONG_WAIT);
        assertThat(waiting).isNotDone();

        held.untilAsked();

        assertThat(waiting).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void lockTakenAwayIsReportedAsLost(DistributedLockManager locks, OtherInstance other) {
        CompletableFuture<LeaseLoss> reportedLoss = new CompletableFuture<>();

        assertThatThrownBy(() -> locks.run(REPORT, lease -> {
                    lease.onLost(reportedLoss::complete);
                    lease.ensureHeld();

                    HeldLock taken = other.takesAway("report", 11);

                    assertThatThrownBy(lease::ensureHeld).isInstanceOf(LeaseLostException.class);
                    assertThat(taken.token()).isGreaterThan(lease.token());
                }))
                .isInstanceOf(LeaseLostException.class);

        assertThat(reportedLoss)
                .succeedsWithin(Duration.ofMinutes(1))
                .extracting(LeaseLoss::reason)
                .isEqualTo(LeaseLoss.Reason.TAKEN);
        assertThatThrownBy(() -> locks.acquire(REPORT, LONG_WAIT)).isInstanceOf(LockNotAcquiredException.class);
    }

    @Test
    void nonRenewingLeaseCanBeTakenAway(DistributedLockManager locks, OtherInstance other) {
        assertThatThrownBy(() -> locks.run(REPORT, LONG_WAIT.withRenew(false), lease -> other.takesAway("report", 11)))
                .isInstanceOf(LeaseLostException.class);
    }

    @Test
    void takesAwayLockThatAnotherThreadIsAcquiring(DistributedLockManager locks, OtherInstance other) {
        CompletableFuture<?> application = CompletableFuture.runAsync(() -> {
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

        other.takesAway("report", 11);

        assertThat(application)
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withCauseInstanceOf(LeaseLostException.class);
    }

    @Test
    void noLockIsGrantedWhileDisconnected(DistributedLockManager locks, OtherInstance other) throws Exception {
        try (var before = locks.acquire(Resource.named("before"))) {
            other.disconnects();

            assertThatThrownBy(() -> locks.run(REPORT, LONG_WAIT, lease -> {}))
                    .isInstanceOfSatisfying(
                            LockNotAcquiredException.class,
                            refused -> assertThat(refused.reason()).isEqualTo(Reason.STORE_UNAVAILABLE))
                    .hasMessageContaining("the test has disconnected the application from the store");
            before.ensureHeld();
        }

        other.reconnects();

        locks.run(REPORT, lease -> {});
        locks.run(Resource.named("before"), lease -> {});
    }
}
