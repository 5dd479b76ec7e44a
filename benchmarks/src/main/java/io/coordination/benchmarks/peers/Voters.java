package io.coordination.benchmarks.peers;

import io.coordination.ProcessId;
import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Transport;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockOptions;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerLeaseStoreBuilder;
import io.coordination.peer.PeerState;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.time.HybridClock;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;

/**
 * The product under test: three voters in this JVM, wired as the starter does it, and linked over loopback WebSockets
 * with a secret.
 */
final class Voters implements Locks {

    /** Options with a long maximum wait, because a benchmark that measures waiting must not time out. */
    static final LockOptions LONG_WAIT_OPTIONS =
            LockOptions.defaults().withWaitAtMost(Duration.ofMinutes(5)).withLease(Duration.ofSeconds(10));

    private static final Duration GRANT_DURATION = Duration.ofSeconds(10);

    private final List<Node> nodes = new ArrayList<>();

    /** One instance. */
    record Node(
            ProcessId self,
            SystemScheduler scheduler,
            PeerChannel channel,
            PeerLeaseStore store,
            DistributedLockManager manager) {}

    Voters() throws IOException, InterruptedException {
        this(transport -> transport, port -> port);
    }

    /**
     * Starts the voters.
     *
     * @param decorator wraps each transport
     * @param advertisedPort maps an instance's listening port to the port that other instances dial
     */
    Voters(UnaryOperator<Transport> decorator, IntUnaryOperator advertisedPort)
            throws IOException, InterruptedException {
        Map<String, URI> members = new TreeMap<>();
        Map<String, Integer> ports = new TreeMap<>();
        for (int i = 0; i < INSTANCES; i++) {
            int port = Loopback.freePort();
            ports.put("node-" + i, port);
            members.put("node-" + i, Loopback.address(advertisedPort.applyAsInt(port)));
        }
        SystemTimeSource time = new SystemTimeSource();
        PeerGroup group = new PeerGroup(List.copyOf(members.keySet()), GRANT_DURATION, Duration.ofSeconds(1), false);
        ports.forEach((nodeId, port) -> nodes.add(createNode(nodeId, port, members, group, time, decorator, true)));
        for (Node node : nodes) {
            node.channel.start();
            node.store.start();
        }
        for (Node node : nodes) {
            Await.until(() -> node.store.state() == PeerState.READY, "the voter is ready");
        }
    }

    /**
     * Creates an instance without starting it.
     *
     * @param isFirstStart whether it is certain that no earlier process of any voter is still running
     */
    static Node createNode(
            String name,
            int port,
            Map<String, URI> members,
            PeerGroup group,
            SystemTimeSource time,
            UnaryOperator<Transport> decorator,
            boolean isFirstStart) {
        ProcessId self = new ProcessId(name, System.currentTimeMillis());
        SystemScheduler scheduler = new SystemScheduler(time);
        HybridClock clock = new HybridClock();
        PeerChannel channel = new PeerChannelBuilder(
                        self, decorator.apply(Loopback.createTransport(port)), time, scheduler)
                .members(members)
                .group(Long.toHexString(group.fingerprint()))
                .secret(Loopback.SECRET)
                .build();
        PeerLeaseStore store = PeerLeaseStoreBuilder.over(channel, self, group, time, scheduler)
                .clock(clock)
                .fresh(isFirstStart)
                .build();
        DistributedLockManager manager = new LockManagerBuilder()
                .process(self)
                .clock(clock)
                .timeSource(time)
                .store(store)
                .build();
        return new Node(self, scheduler, channel, store, manager);
    }

    List<Node> nodes() {
        return nodes;
    }

    @Override
    public Client client(int instance) {
        return new LeaseClient(nodes.get(instance).manager);
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.manager.close());
        nodes.forEach(node -> node.store.close());
        nodes.forEach(node -> node.channel.close());
        nodes.forEach(node -> node.scheduler.close());
    }
}
