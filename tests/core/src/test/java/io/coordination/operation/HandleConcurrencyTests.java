package io.coordination.operation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.ConcurrencyCheck;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies that a handle behaves the same under concurrent access as on a single thread. */
@Tag("system")
class HandleConcurrencyTests {

    @Test
    void handleIsLinearizable() {
        ConcurrencyCheck.runStressTest(HandleSubject.class, HandleSpecification.class, 10);
    }

    /** Validates the check itself, using a specification that is wrong about cancellations. */
    @Test
    void faultyCancellationIsDetected() {
        assertThatThrownBy(() -> ConcurrencyCheck.runStressTest(HandleSubject.class, FaultySpecification.class, 50))
                .isInstanceOf(LincheckAssertionError.class);
    }

    /** A specification in which repeated cancellations all succeed. */
    public static final class FaultySpecification extends HandleSpecification {
        @Override
        public boolean cancelQueued() {
            super.cancelQueued();
            return true;
        }
    }
}
