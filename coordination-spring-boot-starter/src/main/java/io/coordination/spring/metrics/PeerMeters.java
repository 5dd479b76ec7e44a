package io.coordination.spring.metrics;

import io.coordination.channel.Cause;
import io.coordination.channel.Lane;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.channel.PeerChannel;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerState;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The meters of links to other instances, and of the vote. */
public final class PeerMeters {

    private static final String PREFIX = "coordination.peers.";

    private final PeerChannel channel;
    private final @Nullable PeerLeaseStore store;
    private final List<String> listed;

    /** @param listed node ids of the other instances that get a meter of their own */
    public PeerMeters(PeerChannel channel, @Nullable PeerLeaseStore store, List<String> listed) {
        this.channel = channel;
        this.store = store;
        this.listed = List.copyOf(listed);
    }

    public void bindTo(MeterRegistry registry) {
        for (MemberState state : MemberState.values()) {
            Gauge.builder(PREFIX + "members", channel, links -> count(links, state))
                    .tag("state", lower(state))
                    .register(registry);
        }
        Gauge.builder(
                        PREFIX + "detours",
                        channel,
                        links -> links.members().stream()
                                .filter(member -> member.detour() != null)
                                .count())
                .register(registry);
        for (String node : listed) {
            TimeGauge.builder(PREFIX + "round.trip", channel, TimeUnit.NANOSECONDS, links -> roundTrip(links, node))
                    .tag("node", node)
                    .register(registry);
        }
        for (Lane lane : Lane.values()) {
            Gauge.builder(PREFIX + "queued", channel, links -> links.waiting(lane))
                    .tag("lane", lower(lane))
                    .register(registry);
            FunctionCounter.builder(
                            PREFIX + "dropped", channel, links -> links.counts().dropped(lane))
                    .tag("lane", lower(lane))
                    .register(registry);
        }
        for (Cause cause : Cause.values()) {
            FunctionCounter.builder(
                            PREFIX + "refused", channel, links -> links.counts().refused(cause))
                    .tag("cause", lower(cause))
                    .register(registry);
        }
        FunctionCounter.builder(
                        PREFIX + "links", channel, links -> links.counts().opened())
                .register(registry);
        FunctionCounter.builder(
                        PREFIX + "dial.failures",
                        channel,
                        links -> links.counts().dialFailures())
                .register(registry);
        if (store != null) {
            for (PeerState state : PeerState.values()) {
                Gauge.builder(PREFIX + "vote", store, it -> it.state() == state ? 1 : 0)
                        .tag("state", lower(state))
                        .register(registry);
            }
            Gauge.builder(PREFIX + "records", store, PeerLeaseStore::records).register(registry);
            Gauge.builder(PREFIX + "claims", store, PeerLeaseStore::claims).register(registry);
        }
    }

    private static double count(PeerChannel channel, MemberState state) {
        return channel.members().stream()
                .filter(member -> member.state() == state)
                .count();
    }

    private static double roundTrip(PeerChannel channel, String node) {
        return channel.members().stream()
                .filter(member -> member.node().equals(node))
                .map(Member::roundTrip)
                .mapToDouble(trip -> trip == null ? Double.NaN : nanos(trip))
                .findFirst()
                .orElse(Double.NaN);
    }

    private static double nanos(Duration duration) {
        return duration.toNanos();
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
