package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.jetbrains.lincheck.LincheckAssertionError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the in-JVM store is linearizable. */
@Tag("system")
class StoreConcurrencyTests {

    @Test
    void storeIsLinearizableUnderStress() {
        ConcurrencyCheck.runStressTest(StoreSubject.class, StoreSpecification.class, 10);
    }

    @Test
    void storeIsLinearizableUnderModelChecking() {
        ConcurrencyCheck.modelCheck(StoreSubject.class, StoreSpecification.class, 10);
    }

    @Test
    void unsynchronizedStoreIsDetected() {
        assertThatThrownBy(
                        () -> ConcurrencyCheck.modelCheck(UnguardedStoreSubject.class, StoreSpecification.class, 100))
                .isInstanceOf(LincheckAssertionError.class);
    }
}
