package io.coordination.spring.metrics;

import io.coordination.Internal;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.channel.Member;
import io.coordination.channel.PeerChannel;
import io.coordination.discovery.Discovery;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.springframework.beans.factory.BeanFactory;

/**
 * The per-instance gauges for instances that are not in the member list: discovered instances and workers. Their node
 * ids change on every start, so their gauges are removed when they leave.
 *
 * @hidden
 */
@Internal
public final class UnlistedNodeMeters {

    /** The members are polled, because the channel reports no change when a registration appears or expires. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final BeanFactory beans;
    private final TimeSource time;
    private final Scheduler scheduler;

    /**
     * Updates the gauges off the scheduler thread, because a meter registry runs the application's filters and
     * listeners, which may be slow.
     */
    private final Executor executor = Workers.onDemand("coordination-node-meters");

    /**
     * Creates the meters.
     *
     * @param beans provides the synchronizer and the discovery, if present
     */
    public UnlistedNodeMeters(BeanFactory beans, TimeSource time, Scheduler scheduler) {
        this.beans = beans;
        this.time = time;
        this.scheduler = scheduler;
    }

    /** Tracks the members until the scheduler is closed. */
    void bindTo(MeterRegistry registry, PeerChannel channel, List<String> listedNodeIds) {
        new Poller(registry, channel, listedNodeIds).poll();
    }

    private final class Poller {

        private final MeterRegistry registry;
        private final PeerChannel channel;
        private final List<String> listedNodeIds;
        private final UsedBeans used = UsedBeans.of(beans);
        private final Map<String, List<Gauge>> gaugesByTag = new HashMap<>();
        private final NodeTags tags = new NodeTags();
        private final SerialTask task =
                new SerialTask("The update of the gauges of other instances", this::poll, executor, time, scheduler);

        Poller(MeterRegistry registry, PeerChannel channel, List<String> listedNodeIds) {
            this.registry = registry;
            this.channel = channel;
            this.listedNodeIds = listedNodeIds;
        }

        void poll() {
            try {
                update();
            } finally {
                task.requestAfter(POLL_INTERVAL);
            }
        }

        private void update() {
            Set<String> activeTags = tags.update(channel.members().stream()
                    .map(Member::node)
                    .filter(node -> !listedNodeIds.contains(node))
                    .toList());
            gaugesByTag.forEach((tag, gauges) -> {
                if (!activeTags.contains(tag)) {
                    gauges.forEach(registry::remove);
                }
            });
            gaugesByTag.keySet().retainAll(activeTags);
            activeTags.forEach(tag -> gaugesByTag.computeIfAbsent(tag, this::register));
        }

        private List<Gauge> register(String tag) {
            Predicate<String> nodeIdFilter = node -> tags.isTagOf(tag, node);
            Meters peerMeters = new Meters(registry, PeerMeters.PREFIX).with("node", tag);
            List<Gauge> gauges =
                    new ArrayList<>(List.of(PeerMeters.registerRoundTripGauge(peerMeters, channel, nodeIdFilter)));
            CrossInstanceSynchronizer synchronizer = used.find(CrossInstanceSynchronizer.class);
            if (synchronizer != null) {
                gauges.add(MessageGauges.registerBehindGauge(
                        new Meters(registry, MessageMeters.PREFIX).with("node", tag), synchronizer, nodeIdFilter));
            }
            Discovery discovery = used.find(Discovery.class);
            if (discovery != null) {
                gauges.add(peerMeters.gauge(
                        "unreachable",
                        "Instances that remain registered but are not linked",
                        discovery,
                        source -> source.unreachable().stream()
                                .map(Member::node)
                                .filter(nodeIdFilter)
                                .count()));
            }
            return gauges;
        }
    }
}
