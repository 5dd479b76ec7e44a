package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.jetbrains.lincheck.LincheckAssertionError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies that the manager behaves under concurrent calls as it does under sequential calls. */
@Tag("system")
class ManagerConcurrencyTests {

    @Test
    void tryAcquireIsLinearizable() {
        ConcurrencyCheck.runStressTest(TryAcquireSubject.class, TryAcquireSpecification.class, 10);
    }

    @Test
    void waitersOfTwoManagersAreServedExclusively() {
        ConcurrencyCheck.runStressTest(WaitingSubject.class, WaitingSpecification.class, 10);
    }

    @Test
    void grantIsReleasedOnceWhenLastHandleCloses() {
        ConcurrencyCheck.runStressTest(HandlesSubject.class, HandlesSpecification.class, 10);
    }

    @Test
    void shutdownRejectsNewCallersAndAwaitsHolders() {
        ConcurrencyCheck.runStressTest(ShutDownSubject.class, ShutDownSpecification.class, 10);
    }

    /** Uses a store that may grant a lease twice, to show that these checks detect the fault. */
    @Test
    void twoHoldersAreDetected() {
        assertThatThrownBy(() ->
                        ConcurrencyCheck.runStressTest(FaultyWaitingSubject.class, WaitingSpecification.class, 200))
                .isInstanceOf(LincheckAssertionError.class)
                .hasMessageContaining("Invalid execution results");
    }
}
