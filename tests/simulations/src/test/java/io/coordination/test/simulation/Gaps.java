package io.coordination.test.simulation;

import io.coordination.lock.Resource;

/** A process that repeatedly acquires and releases a lock, and records its maximum waiting time. */
final class Gaps {

    private static final long HOLD = 5 * SimulatedCluster.MILLIS;

    private final SimulatedCluster cluster;
    private final String node;
    private final Resource resource;
    private long askedAt;
    private long longest;
    private int acquired;

    Gaps(SimulatedCluster cluster, String node, Resource resource) {
        this.cluster = cluster;
        this.node = node;
        this.resource = resource;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a refusal would end the loop and show up as an unbounded wait
    void begin() {
        askedAt = cluster.now();
        cluster.process(node)
                .locks
                .acquireAsync(resource, SimulatedCluster.PATIENT)
                .thenAccept(lease -> {
                    longest = longest();
                    acquired++;
                    cluster.in(HOLD, () -> {
                        lease.close();
                        begin();
                    });
                    askedAt = Long.MAX_VALUE;
                });
    }

    /** Returns the maximum of all completed waits and the current wait. */
    long longest() {
        return askedAt == Long.MAX_VALUE ? longest : Math.max(longest, cluster.now() - askedAt);
    }

    int acquired() {
        return acquired;
    }
}
