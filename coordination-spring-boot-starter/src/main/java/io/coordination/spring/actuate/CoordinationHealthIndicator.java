package io.coordination.spring.actuate;

import io.coordination.Internal;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.spring.internal.monitoring.DataFilter;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Reports {@code DOWN} if no lock can be acquired because a majority of the voters is unreachable, or the database or
 * Redis does not respond. Reports {@code OUT_OF_SERVICE} while this instance is not yet voting, and while abandoned
 * operations block all others. Problems with messages, elections and unreachable instances do not change the status.
 * The {@code problems} detail explains each problem.
 */
public final class CoordinationHealthIndicator extends AbstractHealthIndicator {

    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(5);

    private final HealthCheck check;

    public CoordinationHealthIndicator(
            CoordinationNode node,
            DistributedLockManager locks,
            @Nullable ThreadedLeaseStore store,
            @Nullable PeerStatus peers,
            @Nullable OperationsView operations,
            @Nullable MessagesView messages,
            @Nullable InstanceCoordinator coordinator) {
        this(new Diagnosis(node, locks, store, peers, operations, messages, coordinator, null, LEADER_TIMEOUT));
    }

    /** @hidden */
    @Internal
    public CoordinationHealthIndicator(Diagnosis diagnosis) {
        this(() -> diagnosis, DataFilter.SHOW);
    }

    /** @hidden */
    @Internal
    public CoordinationHealthIndicator(Supplier<Diagnosis> diagnoses, DataFilter filter) {
        super(HealthCheck.FAILURE_MESSAGE);
        this.check = new HealthCheck(diagnoses, filter);
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        HealthCheck.Result result = check.run();
        builder.status(result.status()).withDetails(result.details());
    }
}
