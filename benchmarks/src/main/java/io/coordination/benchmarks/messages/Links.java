package io.coordination.benchmarks.messages;

import io.coordination.ProcessId;
import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.channel.MemberState;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.discovery.Discovery;
import io.coordination.discovery.Mailbox;
import io.coordination.discovery.Registry;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.Workers;
import io.coordination.stomp.DirectLinks;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Links between every pair of members, using the starter's STOMP over WebSocket transport on the loopback interface.
 */
final class Links implements Closeable {

    /** The endpoint of one member. */
    record Endpoint(ProcessId self, SystemTimeSource time, SystemScheduler timer, PeerChannel channel) {}

    private final List<Endpoint> endpoints = new ArrayList<>();
    private final List<Discovery> discoveries = new ArrayList<>();

    private Links() {}

    /**
     * Creates members from a static member list. They authenticate with a secret and do not use encryption. The links
     * are not opened yet.
     */
    static Links withMemberList(int members) throws IOException {
        Links links = new Links();
        Map<String, URI> addresses = new TreeMap<>();
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            int port = Loopback.freePort();
            ports.add(port);
            addresses.put(node(i), Loopback.address(port));
        }
        SystemTimeSource time = new SystemTimeSource();
        for (int i = 0; i < members; i++) {
            ProcessId self = new ProcessId(node(i), System.currentTimeMillis());
            SystemScheduler timer = new SystemScheduler(time);
            PeerChannel channel = new PeerChannelBuilder(self, Loopback.createTransport(ports.get(i)), time, timer)
                    .members(addresses)
                    .secret(Loopback.SECRET)
                    .build();
            links.endpoints.add(new Endpoint(self, time, timer, channel));
        }
        return links;
    }

    /** Creates instances that discover each other and use encryption. The links are not opened yet. */
    static Links withDiscovery(int members) {
        Links links = new Links();
        Registry registry = new MemoryRegistry();
        SystemTimeSource time = new SystemTimeSource();
        for (int i = 0; i < members; i++) {
            ProcessId self = new ProcessId(node(i), System.currentTimeMillis());
            SystemScheduler timer = new SystemScheduler(time);
            Discovery discovery = new Discovery(
                    self,
                    "benchmark",
                    registry,
                    new DroppingMailbox("%032x".formatted(i)),
                    new DirectLinks(Loopback.createTransport(0), null),
                    time,
                    timer,
                    Workers.onDemand("discovery"));
            links.discoveries.add(discovery);
            links.endpoints.add(new Endpoint(self, time, timer, discovery.channel()));
        }
        return links;
    }

    static String node(int member) {
        return "member-" + member;
    }

    /** Returns the endpoints, ordered by member number. */
    List<Endpoint> endpoints() {
        return endpoints;
    }

    void open() throws InterruptedException {
        endpoints.forEach(endpoint -> endpoint.channel.start());
        discoveries.forEach(discovery -> discovery.register().join());
        for (Endpoint endpoint : endpoints) {
            Await.until(
                    () -> endpoint.channel.members().stream()
                                    .filter(other -> other.state() == MemberState.UP)
                                    .count()
                            == endpoints.size() - 1,
                    "all links are up");
        }
    }

    @Override
    public void close() {
        discoveries.forEach(discovery -> discovery.leave().join());
        endpoints.forEach(endpoint -> endpoint.channel.close());
        endpoints.forEach(endpoint -> endpoint.timer.close());
    }

    /** Drops all packets, so that all links between discovered instances are direct. */
    private record DroppingMailbox(String address) implements Mailbox {
        @Override
        public void open(Consumer<String> receiver) {}

        @Override
        public void send(List<Packet> packets) {}
    }
}
