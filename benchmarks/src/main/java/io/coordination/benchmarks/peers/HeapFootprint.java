package io.coordination.benchmarks.peers;

import io.coordination.ProcessId;
import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.benchmarks.report.Heap;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Measures the heap used by a held lease and by a link. */
final class HeapFootprint {

    private static final int LEASE_COUNT = 2_000;
    private static final int LINK_COUNT = 40;

    private HeapFootprint() {}

    /**
     * Returns the heap bytes per held lease, including the state of its holder and the state that three voters keep for
     * it.
     */
    static double measureBytesPerLease() throws IOException, InterruptedException {
        Voters voters = new Voters();
        try {
            var manager = voters.nodes().get(0).manager();
            acquireLeases(voters, "before").forEach(Lease::close);
            long before = Heap.usedBytes();
            List<Lease> leases = acquireLeases(voters, "seat");
            double bytesPerLease = (double) Heap.growthSince(before, leases) / LEASE_COUNT;
            leases.forEach(Lease::close);
            assert manager.locks().isEmpty();
            return bytesPerLease;
        } finally {
            voters.close();
        }
    }

    private static List<Lease> acquireLeases(Voters voters, String name) throws InterruptedException {
        List<Lease> leases = new ArrayList<>(LEASE_COUNT);
        for (int i = 0; i < LEASE_COUNT; i++) {
            leases.add(voters.nodes()
                    .get(0)
                    .manager()
                    .acquire(Resource.of(name, Integer.toString(i)), Voters.LONG_WAIT_OPTIONS));
        }
        return leases;
    }

    /**
     * Returns the heap bytes per link, including both ends but not the memory that a transport uses without any links.
     */
    static double measureBytesPerLink() throws IOException, InterruptedException {
        SystemTimeSource time = new SystemTimeSource();
        SystemScheduler scheduler = new SystemScheduler(time);
        int port = Loopback.freePort();
        Map<String, URI> members = Map.of("hub", Loopback.address(port));
        List<PeerChannel> workers = new ArrayList<>();
        PeerChannel server = createChannel("hub", port, members, time, scheduler);
        try {
            server.start();
            for (int i = 0; i <= LINK_COUNT; i++) {
                workers.add(createChannel("worker-" + i, 0, members, time, scheduler));
            }
            // The first link loads classes and allocates buffers that all links share.
            workers.get(LINK_COUNT).start();
            Await.until(() -> server.counts().opened() == 1, "the first link is up");
            long before = Heap.usedBytes();
            workers.subList(0, LINK_COUNT).forEach(PeerChannel::start);
            Await.until(() -> server.counts().opened() == LINK_COUNT + 1, "all links are up");
            return (double) Heap.growthSince(before, workers) / LINK_COUNT;
        } finally {
            workers.forEach(PeerChannel::close);
            server.close();
            scheduler.close();
        }
    }

    private static PeerChannel createChannel(
            String node, int port, Map<String, URI> members, SystemTimeSource time, SystemScheduler scheduler) {
        return new PeerChannelBuilder(
                        new ProcessId(node, System.currentTimeMillis()),
                        Loopback.createTransport(port),
                        time,
                        scheduler)
                .members(members)
                .secret(Loopback.SECRET)
                .build();
    }
}
