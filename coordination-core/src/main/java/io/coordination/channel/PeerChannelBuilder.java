package io.coordination.channel;

import io.coordination.ProcessId;
import io.coordination.runtime.SecureNonces;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds a {@link PeerChannel}. Not thread-safe. */
public final class PeerChannelBuilder {

    private static final List<Integer> VERSIONS = List.of(1);

    final Transport transport;
    final TimeSource time;
    final Scheduler scheduler;
    Map<String, URI> members = Map.of();

    @Nullable
    Runnable onUnknownProcess;

    private final ProcessId self;
    private String cluster = "default";
    private String group = "none";
    private Duration maxClockDifference = Duration.ofSeconds(1);

    private @Nullable Secret secret;

    /**
     * Creates a builder. The transport is closed with the channel. The scheduler is not, and must use the same time
     * scale as {@code time}.
     */
    public PeerChannelBuilder(ProcessId self, Transport transport, TimeSource time, Scheduler scheduler) {
        this.self = Objects.requireNonNull(self, "self");
        this.transport = Objects.requireNonNull(transport, "transport");
        this.time = Objects.requireNonNull(time, "time");
        this.scheduler = Objects.requireNonNull(scheduler, "scheduler");
    }

    /**
     * Sets the addresses of the instances that can be dialed, by node id, including this instance if it can be dialed.
     * In each pair, the instance with the smaller id dials.
     */
    public PeerChannelBuilder members(Map<String, URI> members) {
        this.members = new TreeMap<>(members);
        return this;
    }

    /**
     * Enables discovery: the channel links with the processes that are found in the store instead of with
     * listed instances. Messages are encrypted. Without TLS, they must be 16 bytes shorter than {@link Body#LONGEST}.
     *
     * @param onUnknownProcess called when an unknown process dials; must not block
     */
    public PeerChannelBuilder discovering(Runnable onUnknownProcess) {
        this.onUnknownProcess = Objects.requireNonNull(onUnknownProcess, "onUnknownProcess");
        return this;
    }

    /** Sets the name of the cluster. Processes connect to each other only if they are in the same cluster. */
    public PeerChannelBuilder cluster(String cluster) {
        this.cluster = Objects.requireNonNull(cluster, "cluster");
        return this;
    }

    /** Sets the fingerprint of the settings that processes must have in common to share leases. */
    public PeerChannelBuilder group(String group) {
        this.group = Objects.requireNonNull(group, "group");
        return this;
    }

    /** Sets the secret of the cluster. Without one, both ends need certificates. */
    public PeerChannelBuilder secret(Secret secret) {
        this.secret = Objects.requireNonNull(secret, "secret");
        return this;
    }

    /** Sets the maximum difference between the wall clocks of linked processes. */
    public PeerChannelBuilder maxClockDifference(Duration maxClockDifference) {
        this.maxClockDifference = Objects.requireNonNull(maxClockDifference, "maxClockDifference");
        return this;
    }

    /** {@return an unstarted channel} */
    public PeerChannel build() {
        return new PeerChannel(this);
    }

    LinkIdentity identity() {
        // With discovery, each contact has its own secret
        Secret shared = onUnknownProcess == null ? secret : null;
        return new LinkIdentity(
                self, cluster, group, shared, VERSIONS, maxClockDifference, new SecureNonces(), null, null, List.of());
    }
}
