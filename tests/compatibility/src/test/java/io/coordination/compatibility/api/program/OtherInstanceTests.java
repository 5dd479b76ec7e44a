package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.test.competition.HeldLock;
import io.coordination.test.competition.OtherInstance;
import io.coordination.test.competition.WithOtherInstance;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the API for application tests in which another instance competes for the application's locks. */
@WithOtherInstance
class OtherInstanceTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");

    @Test
    void lockHeldByOtherInstanceExcludesApplication(DistributedLockManager locks, OtherInstance other)
            throws Exception {
        HeldLock held = other.holds("seat", "A-12");
        assertThat(locks.tryAcquire(SEAT, LockOptions.defaults())).isEmpty();
        other.releases("seat", "A-12");
        locks.run(SEAT, lease -> assertThat(lease.token()).isGreaterThan(held.token()));

        other.holds("seat");
        other.releases("seat");
        List<String> log = new ArrayList<>();
        other.holds("seat", "A-12").untilAsked(() -> log.add("sold elsewhere"));
        locks.run(SEAT, lease -> log.add("sold here"));
        other.holds("seat", "A-12").untilAsked();
        locks.run(SEAT, lease -> log.add("sold here"));
        assertThat(log).containsExactly("sold elsewhere", "sold here", "sold here");
    }

    @Test
    void otherInstanceSeesApplicationLocks(DistributedLockManager locks, OtherInstance other) throws Exception {
        other.assertLocked("seat", "A-12", () -> locks.run(SEAT, lease -> other.assertLocked("seat", "A-12")));
        other.assertLocked("report", () -> locks.run(Resource.named("report"), lease -> other.assertLocked("report")));
    }

    @Test
    void locksCanBeRevokedAndStoreDisconnected(DistributedLockManager locks, OtherInstance other) throws Exception {
        for (Resource seat : List.of(SEAT, Resource.named("seat"))) {
            assertThatExceptionOfType(LeaseLostException.class)
                    .isThrownBy(() -> locks.run(seat, lease -> {
                        HeldLock revokedLock =
                                seat.equals(SEAT) ? other.takesAway("seat", "A-12") : other.takesAway("seat");
                        assertThat(revokedLock.token()).isGreaterThan(lease.token());
                    }));
        }
        other.leads("expiry");
        other.stepsDown("expiry");
        Resource freeResource = Resource.named("report");
        other.disconnects();
        assertThatExceptionOfType(LockNotAcquiredException.class)
                .isThrownBy(() -> locks.acquire(freeResource))
                .satisfies(unavailable ->
                        assertThat(unavailable.reason()).isEqualTo(LockNotAcquiredException.Reason.STORE_UNAVAILABLE));
        other.reconnects();
        locks.run(freeResource, lease -> other.assertLocked("report"));
    }
}
