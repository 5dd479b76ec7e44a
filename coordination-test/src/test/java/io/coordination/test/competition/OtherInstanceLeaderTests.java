package io.coordination.test.competition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.ProcessId;
import io.coordination.election.CoordinatorBuilder;
import io.coordination.election.GroupSettings;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies that the application is the leader exactly when the test allows it. */
class OtherInstanceLeaderTests {

    private final CompetingLeaseStore store = new CompetingLeaseStore(Monitor.DEFAULT_TIMEOUT);
    private final DistributedLockManager locks = FailFastInvocationHandler.decorate(
            new LockManagerBuilder().store(store).build(), store);
    private final InstanceCoordinator coordinator = new CoordinatorBuilder(new ProcessId("application", 1), locks)
            .group("expiry", GroupSettings.defaults())
            .group("reports", GroupSettings.defaults().withMayLead(false))
            .build();
    private final OtherInstance otherInstance =
            new OtherInstance(store, new LockRecorder(Monitor.DEFAULT_TIMEOUT), () -> coordinator);

    @BeforeEach
    void start() {
        coordinator.start();
    }

    @AfterEach
    void close() {
        coordinator.close();
        locks.close();
    }

    @Test
    void applicationLeadsWhenOtherInstanceStepsDown() {
        for (int i = 0; i < 3; i++) {
            otherInstance.leads("expiry");
            assertThat(coordinator.isLeader("expiry")).isFalse();

            otherInstance.stepsDown("expiry");
            assertThat(coordinator.isLeader("expiry")).isTrue();
        }
    }

    @Test
    void applicationLeadsAgainAfterTheTest() {
        otherInstance.leads("expiry");
        otherInstance.disconnects();

        otherInstance.reset();

        assertThat(coordinator.isLeader("expiry")).isTrue();
    }

    @Test
    void stepDownDoesNotWaitForIneligibleApplication() {
        otherInstance.leads("reports");
        otherInstance.stepsDown("reports");

        assertThat(coordinator.isLeader("reports")).isFalse();
    }

    @Test
    void unknownGroupIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> otherInstance.leads("expiri"))
                .withMessageContaining("expiri")
                .withMessageContaining("[expiry, reports]");
    }
}
