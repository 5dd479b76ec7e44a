package io.coordination.journal;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.slf4j.LoggerFactory;

/**
 * Scripted faults of durable operations, in virtual time. The cases are nested in one class, so that the virtual waits
 * are compiled once. Cases that depend on transactions, thread pools or Spring are in the starter's tests.
 */
@Tag("integration")
class DurableOperationScenarioTests {

    private static final Logger LOG = (Logger) LoggerFactory.getLogger("io.coordination.operation");

    @BeforeAll
    static void installVirtualWaits() {
        SimulatedInstance.VIRTUAL_WAITS.install();
        LOG.setLevel(Level.OFF);
    }

    @AfterAll
    static void uninstallVirtualWaits() {
        SimulatedInstance.VIRTUAL_WAITS.uninstall();
        LOG.setLevel(null);
    }

    @Nested
    class IdempotentCalls extends IdempotencyCases {}

    @Nested
    class PausedOwners extends PausedOwnerCases {}

    @Nested
    class LostLocks extends LostLockCases {}

    @Nested
    class Recoveries extends RecoveryCases {}

    @Nested
    class Sagas extends SagaCases {}

    @Nested
    class StuckRollbacks extends StuckCases {}
}
