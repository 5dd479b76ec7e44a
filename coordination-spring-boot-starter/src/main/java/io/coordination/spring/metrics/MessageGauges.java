package io.coordination.spring.metrics;

import io.coordination.Internal;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.MessagesStatus.MemberProgress;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * The gauges for messages.
 *
 * @hidden
 */
@Internal
public final class MessageGauges {

    private final CrossInstanceSynchronizer synchronizer;
    private final List<String> listedNodeIds;

    /**
     * Creates the gauges.
     *
     * @param listedNodeIds the node ids of the other instances that each have a separate meter
     */
    public MessageGauges(CrossInstanceSynchronizer synchronizer, List<String> listedNodeIds) {
        this.synchronizer = synchronizer;
        this.listedNodeIds = List.copyOf(listedNodeIds);
    }

    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry, MessageMeters.PREFIX);
        var status = new StatusMeters<>(meters, synchronizer, CrossInstanceSynchronizer::status);
        status.gauge(
                "held.back", "Messages held back because they arrived too early", MessagesStatus::heldBackMessages);
        status.bytesGauge(
                "buffered", "Size of the messages received but not yet handled", MessagesStatus::bufferedBytes);
        status.bytesGauge("kept", "Size of the messages retained for other instances", MessagesStatus::keptBytes);
        status.gauge(
                "unhandled",
                "Messages from this instance that not all instances have handled",
                MessagesStatus::unhandledMessages);
        status.gauge(
                "clock.size",
                "Number of entries in the vector clock",
                current -> current.clock().entries().size());
        status.timeGauge(
                "held.back.longest",
                "How long the oldest held-back message has been waiting",
                MessageGauges::maxHeldBackNanos);
        for (String node : listedNodeIds) {
            registerBehindGauge(meters.with("node", node), synchronizer, node::equals);
        }
    }

    /** Registers the gauge for messages that the matching instances have not handled yet. */
    static Gauge registerBehindGauge(
            Meters meters, CrossInstanceSynchronizer synchronizer, Predicate<String> nodeIdFilter) {
        return meters.gauge(
                "behind",
                "Messages from this instance that another instance has not handled",
                synchronizer,
                source -> countUnhandled(source.status(), nodeIdFilter));
    }

    private static double maxHeldBackNanos(MessagesStatus status) {
        Duration longest = status.longestHeldBack();
        return longest == null ? 0 : longest.toNanos();
    }

    /**
     * Returns the number of unhandled messages, summed over processes, because a node id may briefly have two processes
     * after a restart.
     */
    private static double countUnhandled(MessagesStatus status, Predicate<String> nodeIdFilter) {
        return status.members().stream()
                .filter(member -> nodeIdFilter.test(member.process().nodeId()))
                .mapToDouble(MemberProgress::unhandled)
                .reduce(Double::sum)
                .orElse(Double.NaN);
    }
}
