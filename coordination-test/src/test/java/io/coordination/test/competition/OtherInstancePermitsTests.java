package io.coordination.test.competition;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockOptions;
import io.coordination.lock.PermitStatus;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@WithOtherInstance
@Timeout(60)
class OtherInstancePermitsTests {

    private static final Resource EXPORTS = Resource.of("exports", "acme");
    private static final LockOptions THREE_PERMITS =
            LockOptions.defaults().withWaitAtMost(Duration.ofDays(1)).withPermits(3);

    @Test
    void holdingLockHoldsAllItsPermits(DistributedLockManager locks, OtherInstance otherInstance) throws Exception {
        otherInstance.holds("exports", "acme");
        assertThat(locks.tryAcquire(EXPORTS, THREE_PERMITS)).isEmpty();

        otherInstance.releases("exports", "acme");
        assertThat(locks.tryAcquire(EXPORTS, THREE_PERMITS)).isPresent();
    }

    @Test
    void applicationGetsRemainingPermits(DistributedLockManager locks, OtherInstance otherInstance) throws Exception {
        otherInstance.holdsPermits("exports", "acme", 2);
        otherInstance.assertLocked(
                "exports",
                "acme",
                () -> locks.run(EXPORTS, THREE_PERMITS, lease -> {
                    otherInstance.assertLocked("exports", "acme");
                    assertThat(locks.permits()).containsExactly(new PermitStatus(EXPORTS, 3, 1, 0));
                }));

        otherInstance.holdsPermits("exports", "acme", 3);
        assertThat(locks.tryAcquire(EXPORTS, THREE_PERMITS)).isEmpty();
    }

    @Test
    void waiterGetsPermitAfterOtherInstanceFinishes(DistributedLockManager locks, OtherInstance otherInstance)
            throws Exception {
        AtomicInteger exports = new AtomicInteger();
        otherInstance.holds("exports", "acme").untilAsked(exports::incrementAndGet);

        int completedExports = locks.call(EXPORTS, THREE_PERMITS, lease -> exports.get());

        assertThat(completedExports).isEqualTo(1);
    }

    @Test
    void takingLockAwayRevokesAllItsPermits(DistributedLockManager locks, OtherInstance otherInstance)
            throws Exception {
        List<Lease> held = List.of(locks.acquire(EXPORTS, THREE_PERMITS), locks.acquire(EXPORTS, THREE_PERMITS));

        otherInstance.takesAway("exports", "acme");

        assertThat(held).extracting(Lease::state).containsOnly(LeaseState.LOST);
        assertThat(locks.tryAcquire(EXPORTS, THREE_PERMITS)).isEmpty();
    }
}
