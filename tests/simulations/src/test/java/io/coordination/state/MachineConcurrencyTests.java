package io.coordination.state;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.ConcurrencyCheck;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.junit.jupiter.api.Test;

/** A state manager does for several threads what it does for one. */
class MachineConcurrencyTests {

    @Test
    void someOrderExplainsWhoChangedTheState() {
        ConcurrencyCheck.stress(MachineSubject.class, MachineSpecification.class, 10);
    }

    /** By a specification that is wrong about versions: what this check is worth. */
    @Test
    void aVersionThatIsSkippedIsFoundOut() {
        assertThatThrownBy(() -> ConcurrencyCheck.stress(MachineSubject.class, Skipping.class, 50))
                .isInstanceOf(LincheckAssertionError.class);
    }

    /** Counts each change twice. */
    public static final class Skipping extends MachineSpecification {
        @Override
        public long version() {
            return 2 * super.version();
        }
    }
}
