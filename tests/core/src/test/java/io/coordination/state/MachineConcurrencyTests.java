package io.coordination.state;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.ConcurrencyCheck;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies that a state manager behaves the same under concurrent access as with a single thread. */
@Tag("system")
class MachineConcurrencyTests {

    @Test
    void concurrentTransitionsAreLinearizable() {
        ConcurrencyCheck.runStressTest(MachineSubject.class, MachineSpecification.class, 10);
    }

    /** Validates the check itself, using a specification that deliberately reports wrong versions. */
    @Test
    void skippedVersionIsDetected() {
        assertThatThrownBy(() ->
                        ConcurrencyCheck.runStressTest(MachineSubject.class, VersionSkippingSpecification.class, 50))
                .isInstanceOf(LincheckAssertionError.class);
    }

    /** Counts each change twice. */
    public static final class VersionSkippingSpecification extends MachineSpecification {
        @Override
        public long version() {
            return 2 * super.version();
        }
    }
}
