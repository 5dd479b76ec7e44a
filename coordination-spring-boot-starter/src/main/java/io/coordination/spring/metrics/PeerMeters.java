package io.coordination.spring.metrics;

import io.coordination.Internal;
import io.coordination.channel.Cause;
import io.coordination.channel.ChannelCounts;
import io.coordination.channel.Lane;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.channel.PeerChannel;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerState;
import io.coordination.spring.internal.monitoring.ReportText;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The meters for links to other instances and for voting.
 *
 * @hidden
 */
@Internal
public final class PeerMeters {

    static final String PREFIX = "coordination.peers.";

    private final PeerChannel channel;
    private final @Nullable PeerLeaseStore store;
    private final List<String> listedNodeIds;

    /**
     * Creates the meters.
     *
     * @param listedNodeIds the node ids of the other instances that each have a separate meter
     */
    public PeerMeters(PeerChannel channel, @Nullable PeerLeaseStore store, List<String> listedNodeIds) {
        this.channel = channel;
        this.store = store;
        this.listedNodeIds = List.copyOf(listedNodeIds);
    }

    public void bindTo(MeterRegistry registry) {
        Meters meters = new Meters(registry, PREFIX);
        var members = new StatusMeters<>(meters, channel, PeerChannel::members);
        var counts = new StatusMeters<>(meters, channel, PeerChannel::counts);
        for (MemberState state : MemberState.values()) {
            members.with("state", ReportText.of(state))
                    .gauge("members", "Other instances", count(member -> member.state() == state));
        }
        members.gauge("detours", "Links routed through the store", count(member -> member.detour() != null));
        for (String node : listedNodeIds) {
            registerRoundTripGauge(meters.with("node", node), channel, node::equals);
        }
        for (Lane lane : Lane.values()) {
            String tag = ReportText.of(lane);
            meters.with("lane", tag)
                    .gauge("queued", "Messages waiting for a link", channel, source -> source.waiting(lane));
            counts.with("lane", tag).counter("dropped", "Messages that were not sent", total -> total.dropped(lane));
        }
        for (Cause cause : Cause.values()) {
            counts.with("cause", ReportText.of(cause))
                    .counter("refused", "Refused connections and rejected input", total -> total.refused(cause));
        }
        counts.counter("links", "Established links", ChannelCounts::opened);
        counts.counter("dial.failures", "Failed attempts to establish a link", ChannelCounts::dialFailures);
        if (store != null) {
            for (PeerState state : PeerState.values()) {
                meters.with("state", ReportText.of(state))
                        .gauge(
                                "vote",
                                "1 for the current state of this voter, otherwise 0",
                                store,
                                source -> source.state() == state ? 1 : 0);
            }
            meters.gauge("records", "Locks for which this voter keeps a record", store, PeerLeaseStore::records);
            meters.gauge("claims", "Requests and leases of this instance", store, PeerLeaseStore::claims);
        }
    }

    private static ToDoubleFunction<List<Member>> count(Predicate<Member> filter) {
        return members -> members.stream().filter(filter).count();
    }

    /** Registers a gauge for the maximum round-trip time to the matching instances. */
    static Gauge registerRoundTripGauge(Meters meters, PeerChannel channel, Predicate<String> nodeIdFilter) {
        return meters.timeGauge(
                "round.trip",
                "Round-trip time of the last ping",
                channel,
                source -> maxRoundTrip(source, nodeIdFilter));
    }

    private static double maxRoundTrip(PeerChannel channel, Predicate<String> nodeIdFilter) {
        return channel.members().stream()
                .filter(member -> nodeIdFilter.test(member.node()))
                .map(Member::roundTrip)
                .filter(Objects::nonNull)
                .mapToDouble(Duration::toNanos)
                .max()
                .orElse(Double.NaN);
    }
}
