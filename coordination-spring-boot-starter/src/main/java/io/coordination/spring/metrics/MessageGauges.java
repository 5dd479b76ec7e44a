package io.coordination.spring.metrics;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.MessagesStatus.MemberProgress;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** The gauges of messages. */
public final class MessageGauges {

    private final CrossInstanceSynchronizer synchronizer;
    private final List<String> listed;

    /** @param listed node ids of the other instances that get a meter of their own */
    public MessageGauges(CrossInstanceSynchronizer synchronizer, List<String> listed) {
        this.synchronizer = synchronizer;
        this.listed = List.copyOf(listed);
    }

    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry, MessageMeters.PREFIX);
        meters.gauge("held.back", "Messages that came too early", synchronizer, of(MessagesStatus::heldBackMessages));
        meters.bytes("buffered", "What came and was not handled", synchronizer, of(MessagesStatus::bufferedBytes));
        meters.bytes("kept", "What is kept for other instances", synchronizer, of(MessagesStatus::keptBytes));
        meters.gauge(
                "unhandled",
                "Own messages that not all instances have handled",
                synchronizer,
                of(MessagesStatus::unhandledMessages));
        meters.gauge(
                "clock.size",
                "Processes that the clock knows",
                synchronizer,
                of(status -> status.clock().entries().size()));
        meters.nanos(
                "held.back.longest",
                "How long the message has waited that came too early first",
                synchronizer,
                MessageGauges::longestHeldBack);
        for (String node : listed) {
            Gauge unused = behind(meters.with("node", node), synchronizer, node::equals);
        }
    }

    /** Registers the gauge of the messages that these nodes have not handled. */
    static Gauge behind(Meters meters, CrossInstanceSynchronizer synchronizer, Predicate<String> nodes) {
        return meters.gauge(
                "behind",
                "Own messages that another instance has not handled",
                synchronizer,
                of(status -> unhandled(status, nodes)));
    }

    private static ToDoubleFunction<CrossInstanceSynchronizer> of(ToDoubleFunction<MessagesStatus> value) {
        return synchronizer -> value.applyAsDouble(synchronizer.status());
    }

    private static double longestHeldBack(CrossInstanceSynchronizer synchronizer) {
        Duration longest = synchronizer.status().longestHeldBack();
        return longest == null ? 0 : longest.toNanos();
    }

    /** A node may have two processes for a while, after a restart. */
    private static double unhandled(MessagesStatus status, Predicate<String> nodes) {
        return status.members().stream()
                .filter(member -> nodes.test(member.process().nodeId()))
                .mapToDouble(MemberProgress::unhandled)
                .reduce(Double::sum)
                .orElse(Double.NaN);
    }
}
