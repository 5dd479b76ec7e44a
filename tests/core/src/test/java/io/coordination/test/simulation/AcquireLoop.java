package io.coordination.test.simulation;

import io.coordination.lock.Resource;

/** A process that repeatedly acquires and releases a lock, and records its maximum waiting time. */
final class AcquireLoop {

    private static final long HOLD_NANOS = 5 * SimulatedCluster.NANOS_PER_MILLI;

    private final SimulatedCluster cluster;
    private final String node;
    private final Resource resource;
    private long requestedAt;
    private long maxWait;
    private int acquisitionCount;

    AcquireLoop(SimulatedCluster cluster, String node, Resource resource) {
        this.cluster = cluster;
        this.node = node;
        this.resource = resource;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a refusal would end the loop and show up as an unbounded wait
    void start() {
        requestedAt = cluster.now();
        cluster.process(node)
                .locks
                .acquireAsync(resource, SimulatedCluster.LONG_WAIT)
                .thenAccept(lease -> {
                    maxWait = maxWait();
                    acquisitionCount++;
                    cluster.schedule(HOLD_NANOS, () -> {
                        lease.close();
                        start();
                    });
                    requestedAt = Long.MAX_VALUE;
                });
    }

    /** Returns the maximum of all completed waits and the current wait. */
    long maxWait() {
        return requestedAt == Long.MAX_VALUE ? maxWait : Math.max(maxWait, cluster.now() - requestedAt);
    }

    int acquisitionCount() {
        return acquisitionCount;
    }
}
