package io.coordination.spring.metrics;

import io.coordination.election.ElectionObserver;
import io.coordination.election.ElectionOutcome;
import io.coordination.election.GroupStatus;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.Leader;
import io.coordination.lock.FencingToken;
import io.coordination.spring.internal.monitoring.ReportText;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The meters for elections, tagged with {@code group}. */
public final class ElectionMeters implements ElectionObserver {

    private volatile @Nullable Meters meters;

    /** Registers the meters. Earlier elections are not counted. */
    public void bindTo(MeterRegistry registry, InstanceCoordinator coordinator) {
        meters = new Meters(registry, "coordination.election.");
        coordinator.groups().forEach(status -> bindGroup(coordinator, status.group()));
    }

    void bindGroup(InstanceCoordinator coordinator, String group) {
        Meters groupMeters = Objects.requireNonNull(meters).with("group", group);
        groupMeters.gauge(
                "leader", "1 if this instance leads the group", coordinator, source -> source.isLeader(group) ? 1 : 0);
        var status = new StatusMeters<>(groupMeters, coordinator, source -> source.status(group));
        status.gauge("term", "The current term, which increases with each leader", ElectionMeters::term);
        status.timeGauge("without.leader", "How long the group has had no leader", ElectionMeters::nanosWithoutLeader);
    }

    @Override
    public void ended(String group, ElectionOutcome outcome, Duration duration) {
        Meters boundMeters = meters;
        if (boundMeters != null) {
            boundMeters
                    .with("group", group)
                    .with("outcome", ReportText.of(outcome))
                    .timer("held", "Elections held by this instance")
                    .record(duration);
        }
    }

    private static double term(GroupStatus status) {
        Leader leader = status.leader();
        if (leader == null) {
            return Double.NaN;
        }
        long termNumber = leader.term().value() / FencingToken.BLOCK;
        return termNumber;
    }

    private static double nanosWithoutLeader(GroupStatus status) {
        return status.leader() == null ? status.unchangedFor().toNanos() : 0;
    }
}
