package io.coordination.test.competition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Verifies which calls pass {@code assertLocked}, and the failure messages of those that do not. */
class AssertLockedTests {

    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(20);
    private static final Resource SEAT = Resource.of("seat", "12");

    private final CompetingLeaseStore store = new CompetingLeaseStore(SHORT_TIMEOUT);
    private final LockRecorder recorder = new LockRecorder(SHORT_TIMEOUT);
    private final DistributedLockManager locks = FailFastInvocationHandler.decorate(
            new LockManagerBuilder().store(store).observer(recorder).build(), store);
    private final OtherInstance otherInstance = new OtherInstance(store, recorder, () -> null);

    @AfterEach
    void close() {
        locks.close();
    }

    private void sell(Resource seat) throws InterruptedException {
        locks.run(seat, lease -> {});
    }

    @Test
    void passesIfLockIsAcquiredAndReleased() {
        List<String> sold = new ArrayList<>();

        otherInstance.assertLocked(
                "seat",
                12,
                () -> locks.run(SEAT, lease -> {
                    otherInstance.assertLocked("seat", 12);
                    sold.add("once");
                }));
        otherInstance.assertLocked("house", () -> sell(Resource.named("house")));

        assertThat(sold).containsExactly("once");
    }

    @Test
    void passesForEachOfTwoLocks() {
        otherInstance.assertLocked(
                "house",
                () -> otherInstance.assertLocked(
                        "seat", 12, () -> locks.run(Resource.named("house"), lease -> sell(SEAT))));
    }

    @Test
    void rethrowsExceptionOfLockedMethod() {
        assertThatThrownBy(() -> otherInstance.assertLocked(
                        "seat",
                        12,
                        () -> locks.run(SEAT, lease -> {
                            throw new java.io.IOException("sold out");
                        })))
                .isInstanceOf(java.io.IOException.class)
                .hasMessage("sold out");
    }

    @Test
    void failureNamesTheLocksAcquiredInstead() {
        assertThatThrownBy(() -> otherInstance.assertLocked("seat", 12, () -> {
                    sell(Resource.of("seat", "13"));
                    sell(Resource.named("house"));
                }))
                .isInstanceOf(AssertionError.class)
                .hasMessage("Expected the call to take the lock \"seat\" [12], but it took \"seat\" [13], \"house\".");
    }

    @Test
    void failsIfNoLockIsAcquired() {
        assertThatThrownBy(() -> otherInstance.assertLocked("seat", 12, () -> {}))
                .isInstanceOf(AssertionError.class)
                .hasMessage("Expected the call to take the lock \"seat\" [12], but it took none."
                        + " An annotated method takes its lock only when it is called on a bean of the"
                        + " application, from outside that bean.");
    }

    @Test
    void acquisitionFailureIsAttachedAsCause() {
        otherInstance.holds("seat", 12);

        assertThatThrownBy(() -> otherInstance.assertLocked("seat", 12, () -> sell(SEAT)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("but it took none")
                .cause()
                .hasMessageContaining("held by other-instance/1");
    }

    @Test
    void failsIfLockWasAlreadyHeld() throws Exception {
        locks.run(
                SEAT,
                lease -> assertThatThrownBy(() -> otherInstance.assertLocked("seat", 12, () -> sell(SEAT)))
                        .isInstanceOf(AssertionError.class)
                        .hasMessage("Expected the call to take the lock \"seat\" [12], but it took none: the"
                                + " application already held it before the call."));
    }

    @Test
    void failsIfLockIsNotReleased() {
        assertThatThrownBy(() -> otherInstance.assertLocked("seat", 12, () -> {
                    Object leaked = locks.acquire(SEAT);
                }))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("Expected the call to release the lock \"seat\" [12], but the application"
                        + " still holds it.");
    }

    @Test
    void failsIfLockIsLostDuringCall() {
        assertThatThrownBy(() -> otherInstance.assertLocked(
                        "seat", 12, () -> locks.run(SEAT, lease -> otherInstance.takesAway("seat", 12))))
                .isInstanceOf(AssertionError.class)
                .hasMessage("Expected the call to keep the lock \"seat\" [12], but it was lost: TAKEN.");
    }

    @Test
    void failureNamesTheLocksCurrentlyHeld() throws Exception {
        assertThatThrownBy(() -> otherInstance.assertLocked("seat", 12))
                .isInstanceOf(AssertionError.class)
                .hasMessage("Expected the application to hold the lock \"seat\" [12] now, but it holds none.");
        locks.run(
                Resource.of("seat", "13"),
                lease -> assertThatThrownBy(() -> otherInstance.assertLocked("seat", 12))
                        .hasMessageEndingWith("but it holds \"seat\" [13]."));
    }

    // ---- invalid actions of the other instance

    @Test
    void otherInstanceCannotHoldLockHeldByApplication() throws Exception {
        locks.run(
                SEAT,
                lease -> assertThatThrownBy(() -> otherInstance.holds("seat", 12))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessage("The application holds the lock \"seat\" [12] and does not release it, so the"
                                + " other instance cannot hold it. Let the other instance hold the lock before"
                                + " the application requests it, or take it away."));
    }

    @Test
    void otherInstanceCanTakeAwayOnlyHeldLocks() throws Exception {
        locks.run(
                Resource.of("seat", "13"),
                lease -> assertThatThrownBy(() -> otherInstance.takesAway("seat", 12))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessage("The application does not hold the lock \"seat\" [12], so the other"
                                + " instance cannot take it away. The application holds \"seat\" [13]."
                                + " Take it away while the method runs: from code that the method calls,"
                                + " or on another thread."));
    }
}
