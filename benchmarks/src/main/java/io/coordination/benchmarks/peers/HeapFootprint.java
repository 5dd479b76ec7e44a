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

    private static final int LEASES = 2_000;
    private static final int LINKS = 40;

    private HeapFootprint() {}

    /**
     * Returns the heap bytes per held lease, including the state of its holder and the state that three voters keep for
     * it.
     */
    static double perLease() throws IOException, InterruptedException {
        Voters voters = new Voters();
        try {
            var manager = voters.nodes().get(0).manager();
            hold(voters, "before").forEach(Lease::close);
            long before = Heap.used();
            List<Lease> leases = hold(voters, "seat");
            double bytesPerLease = (double) Heap.growthSince(before, leases) / LEASES;
            leases.forEach(Lease::close);
            assert manager.locks().isEmpty();
            return bytesPerLease;
        } finally {
            voters.close();
        }
    }

    private static List<Lease> hold(Voters voters, String name) throws InterruptedException {
        List<Lease> leases = new ArrayList<>(LEASES);
        for (int i = 0; i < LEASES; i++) {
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
    static double perLink() throws IOException, InterruptedException {
        SystemTimeSource time = new SystemTimeSource();
        SystemScheduler timer = new SystemScheduler(time);
        int port = Loopback.freePort();
        Map<String, URI> members = Map.of("hub", Loopback.address(port));
        List<PeerChannel> workers = new ArrayList<>();
        PeerChannel hub = channel("hub", port, members, time, timer);
        try {
            hub.start();
            for (int i = 0; i <= LINKS; i++) {
                workers.add(channel("worker-" + i, 0, members, time, timer));
            }
            // The first link loads classes and allocates buffers that all links share.
            workers.get(LINKS).start();
            Await.until(() -> hub.counts().opened() == 1, "the first link is up");
            long before = Heap.used();
            workers.subList(0, LINKS).forEach(PeerChannel::start);
            Await.until(() -> hub.counts().opened() == LINKS + 1, "all links are up");
            return (double) Heap.growthSince(before, workers) / LINKS;
        } finally {
            workers.forEach(PeerChannel::close);
            hub.close();
            timer.close();
        }
    }

    private static PeerChannel channel(
            String node, int port, Map<String, URI> members, SystemTimeSource time, SystemScheduler timer) {
        return new PeerChannelBuilder(
                        new ProcessId(node, System.currentTimeMillis()), Loopback.transport(port), time, timer)
                .members(members)
                .secret(Loopback.SECRET)
                .build();
    }
}
