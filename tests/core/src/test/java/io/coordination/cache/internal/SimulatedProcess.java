package io.coordination.cache.internal;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.Member;
import io.coordination.channel.MemberChange;
import io.coordination.channel.MemberState;
import io.coordination.test.VirtualTime;
import io.coordination.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A process with the shipped coordinator, in virtual time. It is also its own channel and scheduler. */
final class SimulatedProcess implements Channel, Scheduler {

    /** What the processes share. */
    static final class Network {
        final VirtualTime time = new VirtualTime();
        final List<SimulatedProcess> processes = new ArrayList<>();
        final Random random;
        Set<String> voters = Set.of();

        /** The probability that a message is lost, and that it also arrives late. */
        double faultRate;

        Network(long seed) {
            random = new Random(new SplittableRandom(seed).nextLong());
        }

        long micros(int max) {
            return 1_000L * random.nextInt(max);
        }
    }

    final ProcessId id;
    final CacheCoordinator coordinator;
    boolean isDead;
    boolean isCutOff;

    long registeredUntil = Long.MAX_VALUE;

    /** The members that were last read, while the store does not answer. */
    List<Member> frozenMembers;

    private final Network network;
    private final List<Consumer<? super MemberChange>> watchers = new ArrayList<>();
    private final Map<String, Long> lastArrivals = new HashMap<>();
    private Receiver receiver;
    private long pausedUntil;

    SimulatedProcess(Network network, long settings) {
        this.network = network;
        id = new ProcessId("node-" + network.processes.size(), 1);
        coordinator = new CacheCoordinator(settings, network.time, this, task -> after(network.micros(500), task));
        coordinator.connect(new CacheLinks(id, this, network.voters, () -> frozenMembers == null));
        network.processes.forEach(
                other -> other.after(0, () -> other.watchers.forEach(watcher -> watcher.accept(null))));
        network.processes.add(this);
    }

    void pause(Duration duration) {
        pausedUntil = network.time.nanos() + duration.toNanos();
    }

    boolean isRunning() {
        return !isDead && network.time.nanos() >= pausedUntil;
    }

    void after(long nanos, Runnable task) {
        at(network.time.nanos() + nanos, task);
    }

    @Override
    public Scheduled at(long nanos, Runnable task) {
        return network.time.at(nanos, () -> {
            if (isRunning()) {
                task.run();
            } else if (!isDead) {
                at(pausedUntil, task);
            }
        });
    }

    @Override
    public void close() {}

    private Stream<SimulatedProcess> neighbours() {
        return network.processes.stream().filter(other -> !other.equals(this) && (isVoter() || other.isVoter()));
    }

    private boolean isVoter() {
        return network.voters.isEmpty() || network.voters.contains(id.nodeId());
    }

    @Override
    public boolean send(String node, Lane lane, Destination destination, Body body) {
        if (isDead || isCutOff) {
            return false;
        }
        neighbours()
                .filter(other -> other.id.nodeId().equals(node) && !other.isCutOff)
                .forEach(other -> {
                    long arrival = lastArrivals.merge(node, network.time.nanos() + network.micros(3_000), Math::max);
                    if (network.random.nextDouble() >= network.faultRate) {
                        other.at(arrival, () -> other.deliver(id, body));
                    }
                    if (network.random.nextDouble() < network.faultRate) {
                        other.at(arrival + network.micros(500_000), () -> other.deliver(id, body));
                    }
                });
        return true;
    }

    private void deliver(ProcessId from, Body body) {
        try {
            receiver.received(from, body);
        } catch (MalformedMessageException malformed) {
            throw new AssertionError(malformed);
        }
    }

    @Override
    public void receive(Destination destination, Receiver value) {
        receiver = value;
    }

    @Override
    public Channel.Subscription watch(Consumer<? super MemberChange> watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    @Override
    public List<Member> members() {
        return frozenMembers != null
                ? frozenMembers
                : neighbours()
                        .filter(other -> network.time.nanos() < other.registeredUntil)
                        .map(other ->
                                new Member(other.id.nodeId(), other.id, MemberState.UP, null, null, null, null, null))
                        .toList();
    }
}
