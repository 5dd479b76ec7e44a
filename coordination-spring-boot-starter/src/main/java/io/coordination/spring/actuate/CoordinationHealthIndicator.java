package io.coordination.spring.actuate;

import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.ThreadedLeaseStore;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Down if no lock can be taken: without a majority of the instances, or while the database or Redis does not answer. Out of service while the vote of this instance
 * does not count yet, and while operations wait for turns that abandoned bodies hold. Messages, elections and unreachable copies are only shown.
 * The detail {@code problems} explains what is wrong.
 */
public final class CoordinationHealthIndicator extends AbstractHealthIndicator {

    private final HealthCheck check;

    public CoordinationHealthIndicator(
            CoordinationNode node,
            DistributedLockManager locks,
            @Nullable ThreadedLeaseStore store,
            @Nullable PeerStatus peers,
            @Nullable OperationsView operations,
            @Nullable MessagesView messages,
            @Nullable InstanceCoordinator coordinator) {
        this(new HealthCheck(node, locks, store, peers, operations, messages, coordinator));
    }

    public CoordinationHealthIndicator(HealthCheck check) {
        super(HealthCheck.FAILED);
        this.check = check;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        HealthCheck.Result result = check.run();
        builder.status(result.status()).withDetails(result.details());
    }
}
