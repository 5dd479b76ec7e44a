package io.coordination.spring.internal.operation.recovery;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/**
 * Tests for durable operations under faults, as far as they depend on transactions, threads or Spring. The
 * simulations cover the rest, and {@code JdbcJournalContractTests} covers the SQL. The cases are nested in one class, so
 * that they share their applications, which are closed at the end.
 *
 * <p>A pause also moves the instance's clock and its leases by a minute, so that tests do not wait for a lease.
 */
@Tag("servers")
@Tag("integration")
class DurableOperationsTests {

    @AfterAll
    static void closeApplications() {
        Cluster.closeAll();
    }

    @Nested
    class EarlyFaults extends EarlyFaultCases {}

    @Nested
    class Verdicts extends VerdictCases {}

    @Nested
    class PausedOwners extends PausedOwnerCases {}

    @Nested
    class Recoveries extends RecoveryCases {}

    @Nested
    class Sagas extends SagaCases {}

    @Nested
    class Locks extends LockCases {}

    @Nested
    class IdempotentCalls extends IdempotencyCases {}

    @Nested
    class StuckRollbacks extends StuckCases {}

    @Nested
    class Deployments extends DeploymentCases {}
}
