package io.coordination.lock;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Verifies that a peer lease store responds to several threads, and to a recovering voter, as if the calls were
 * sequential.
 */
@Tag("system")
class PeerStoreConcurrencyTests {

    @Test
    void responsesAreLinearizableUnderStress() {
        ConcurrencyCheck.runStressTest(PeerStoreSubject.class, PeerStoreSpecification.class, 10);
    }
}
