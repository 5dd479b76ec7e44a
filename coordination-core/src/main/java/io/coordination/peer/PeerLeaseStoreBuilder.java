package io.coordination.peer;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.runtime.LogText;
import io.coordination.time.HybridClock;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link PeerLeaseStore}. Not thread-safe.
 *
 * @hidden
 */
@Internal
public final class PeerLeaseStoreBuilder {

    static final Destination LEASES_DESTINATION = new Destination("leases");

    final ProcessId self;
    final PeerGroup group;
    final TimeSource time;
    final Scheduler scheduler;

    /** Sends a message, and returns false if the message is known to be lost. */
    final Predicate<Envelope> network;

    HybridClock clock = new HybridClock();
    PeerTimes times;

    @Nullable
    TokenCeiling tokenCeiling;

    private @Nullable Channel channel;
    private List<String> previousVoters = List.of();
    private boolean fresh;

    /**
     * Creates a builder for a custom transport. {@code network} receives the messages for other instances, and must not
     * block or throw. The scheduler is not closed with the store.
     */
    public PeerLeaseStoreBuilder(
            ProcessId self, PeerGroup group, TimeSource time, Scheduler scheduler, Consumer<? super Envelope> network) {
        this(alwaysAccepting(Objects.requireNonNull(network, "network")), self, group, time, scheduler);
    }

    private PeerLeaseStoreBuilder(
            Predicate<Envelope> network, ProcessId self, PeerGroup group, TimeSource time, Scheduler scheduler) {
        this.self = Objects.requireNonNull(self, "self");
        this.group = Objects.requireNonNull(group, "group");
        this.time = Objects.requireNonNull(time, "time");
        this.scheduler = Objects.requireNonNull(scheduler, "scheduler");
        this.network = network;
        this.times = PeerTimes.of(group);
    }

    private static Predicate<Envelope> alwaysAccepting(Consumer<? super Envelope> network) {
        return envelope -> {
            network.accept(envelope);
            return true;
        };
    }

    /**
     * Returns a builder for a process that communicates with the others over a channel. The scheduler is not closed
     * with the store.
     */
    public static PeerLeaseStoreBuilder over(
            Channel channel, ProcessId self, PeerGroup group, TimeSource time, Scheduler scheduler) {
        PeerLeaseStoreBuilder builder = new PeerLeaseStoreBuilder(
                envelope -> channel.send(envelope.to(), Lane.CONTROL, LEASES_DESTINATION, PeerWire.encode(envelope)),
                self,
                group,
                time,
                scheduler);
        builder.channel = channel;
        return builder;
    }

    /** Sets the hybrid clock of the process, which must also issue the tickets of its lock manager. */
    public PeerLeaseStoreBuilder clock(HybridClock clock) {
        this.clock = Objects.requireNonNull(clock, "clock");
        return this;
    }

    /**
     * Sets where this voter stores an upper bound on its tokens across restarts. Without it, a restarted voter relies
     * on its wall clock.
     */
    public PeerLeaseStoreBuilder tokenCeiling(TokenCeiling tokenCeiling) {
        this.tokenCeiling = Objects.requireNonNull(tokenCeiling, "tokenCeiling");
        return this;
    }

    /**
     * Sets the previous voters while a change of the voter list is being rolled out. During that time, this voter
     * recovers only by waiting for its earlier grants to expire. Empty if the list is not changing.
     *
     * @throws IllegalArgumentException if more than one voter was added or removed
     */
    public PeerLeaseStoreBuilder previousVoters(List<String> previousVoters) {
        requireOneStep(group, previousVoters);
        this.previousVoters = List.copyOf(new TreeSet<>(previousVoters));
        return this;
    }

    /**
     * Sets whether voters that all restart together may vote immediately. Enable this only if no process of a voter can
     * have survived, and non-voting instances may not request leases.
     */
    public PeerLeaseStoreBuilder fresh(boolean fresh) {
        requireFresh(group, fresh);
        this.fresh = fresh;
        return this;
    }

    /** Throws {@link IllegalArgumentException} if a fresh start is requested but not allowed for this group. */
    public static void requireFresh(PeerGroup group, boolean fresh) {
        if (fresh && group.workersMayAsk()) {
            throw new IllegalArgumentException(
                    "A fresh start is not possible if workers may request leases: a worker could still"
                            + " hold an earlier lease. Set coordination.peers.workers=false, or"
                            + " coordination.peers.fresh=false.");
        }
    }

    /** Builds the store, which begins to recover if the process is a voter; see {@link PeerLeaseStore#start}. */
    public PeerLeaseStore build() {
        PeerLeaseStore store = new PeerLeaseStore(this);
        if (channel != null) {
            channel.receive(
                    LEASES_DESTINATION, (from, body) -> store.receive(PeerWire.decode(from, self.nodeId(), body)));
        }
        return store;
    }

    Recovery.Mode recoveryMode() {
        if (!previousVoters.isEmpty() && !previousVoters.equals(group.voters())) {
            return Recovery.modeAfterVoterChange();
        }
        return fresh ? Recovery.Mode.FRESH : Recovery.Mode.READ_OR_WAIT;
    }

    /**
     * Throws {@link IllegalArgumentException} if more than one voter was added or removed. An empty list means no
     * change.
     */
    public static void requireOneStep(PeerGroup group, List<String> previous) {
        if (previous.isEmpty()) {
            return;
        }
        TreeSet<String> added = new TreeSet<>(group.voters());
        added.removeAll(previous);
        TreeSet<String> removed = new TreeSet<>(previous);
        removed.removeAll(group.voters());
        if (added.size() + removed.size() > 1) {
            throw new IllegalArgumentException("The voters must change one at a time, but the change from "
                    + new TreeSet<>(previous) + " to " + group.voters() + " adds " + added.size() + " " + added
                    + " and removes " + removed.size() + " " + removed
                    + ". Roll out one change after another, each to all instances; or stop all instances for "
                    + LogText.of(group.longestGrant()) + " and leave coordination.peers.previous-members empty.");
        }
    }
}
