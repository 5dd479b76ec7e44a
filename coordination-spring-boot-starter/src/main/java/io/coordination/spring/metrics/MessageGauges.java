package io.coordination.spring.metrics;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.MessagesStatus.MemberProgress;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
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
        gauge("held.back", "Messages that came too early", MessagesStatus::heldBackMessages)
                .register(registry);
        gauge("buffered", "What came and was not handled", MessagesStatus::bufferedBytes)
                .baseUnit("bytes")
                .register(registry);
        gauge("kept", "What is kept for other instances", MessagesStatus::keptBytes)
                .baseUnit("bytes")
                .register(registry);
        gauge("unhandled", "Own messages that not all instances have handled", MessagesStatus::unhandledMessages)
                .register(registry);
        gauge(
                        "clock.size",
                        "Processes that the clock knows",
                        status -> status.clock().entries().size())
                .register(registry);
        TimeGauge.builder(
                        MessageMeters.PREFIX + "held.back.longest",
                        synchronizer,
                        TimeUnit.NANOSECONDS,
                        MessageGauges::longestHeldBack)
                .description("How long the message has waited that came too early first")
                .register(registry);
        for (String node : listed) {
            gauge("behind", "Own messages that another instance has not handled", status -> behind(status, node))
                    .tag("node", node)
                    .register(registry);
        }
    }

    private Gauge.Builder<CrossInstanceSynchronizer> gauge(
            String meter, String description, ToDoubleFunction<MessagesStatus> value) {
        return Gauge.builder(MessageMeters.PREFIX + meter, synchronizer, it -> value.applyAsDouble(it.status()))
                .description(description);
    }

    private static double longestHeldBack(CrossInstanceSynchronizer synchronizer) {
        Duration longest = synchronizer.status().longestHeldBack();
        return longest == null ? 0 : longest.toNanos();
    }

    /** A node may have two processes for a while, after a restart. */
    private static double behind(MessagesStatus status, String node) {
        return status.members().stream()
                .filter(member -> member.process().nodeId().equals(node))
                .mapToDouble(MemberProgress::unhandled)
                .reduce(Double::sum)
                .orElse(Double.NaN);
    }
}
