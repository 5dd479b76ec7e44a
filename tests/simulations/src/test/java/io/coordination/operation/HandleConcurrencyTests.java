package io.coordination.operation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.ConcurrencyCheck;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.junit.jupiter.api.Test;

/** A handle does for several threads what it does for one. */
class HandleConcurrencyTests {

    @Test
    void someOrderExplainsWhatBecomesOfAnOperation() {
        ConcurrencyCheck.stress(HandleSubject.class, HandleSpecification.class, 10);
    }

    /** By a specification that is wrong about cancellations: what this check is worth. */
    @Test
    void aCancellationThatDoesNotCountIsFoundOut() {
        assertThatThrownBy(() -> ConcurrencyCheck.stress(HandleSubject.class, Forgetful.class, 50))
                .isInstanceOf(LincheckAssertionError.class);
    }

    /** Cancels again and again. */
    public static final class Forgetful extends HandleSpecification {
        @Override
        public boolean cancelQueued() {
            super.cancelQueued();
            return true;
        }
    }
}
