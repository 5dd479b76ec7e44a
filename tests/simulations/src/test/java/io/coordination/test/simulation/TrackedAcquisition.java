package io.coordination.test.simulation;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One acquisition by one process, with its outcome and timing. */
final class TrackedAcquisition {

    final SimulatedProcess process;

    /** The time of the request, in simulation time. */
    final long requestedAt;

    private final List<LeaseLoss> losses = new ArrayList<>();
    private final EventQueue eventQueue;
    private long settledAt = Long.MAX_VALUE;
    private @Nullable Lease lease;
    private @Nullable Throwable refused;

    @SuppressWarnings("FutureReturnValueIgnored") // both outcomes are recorded
    TrackedAcquisition(SimulatedProcess process, Resource resource, LockOptions options, EventQueue eventQueue) {
        this.process = process;
        this.eventQueue = eventQueue;
        this.requestedAt = eventQueue.now();
        process.locks.acquireAsync(resource, options).whenComplete((granted, failure) -> {
            settledAt = eventQueue.now();
            lease = granted;
            refused = failure;
            if (granted != null) {
                granted.onLost(losses::add);
            }
        });
    }

    boolean isServed() {
        return lease != null;
    }

    boolean isRefused() {
        return refused != null;
    }

    Lease lease() {
        return Objects.requireNonNull(lease, "the lock has not been granted");
    }

    Throwable refused() {
        return Objects.requireNonNull(refused, "the acquisition has not been refused");
    }

    List<LeaseLoss> losses() {
        return losses;
    }

    long settledAt() {
        return settledAt;
    }

    /** Returns how long the acquisition took, in message delays. */
    double delays() {
        return (double) (settledAt - requestedAt) / SimulatedCluster.DELAY;
    }

    /** Releases the lease, and returns the number of message delays until the next waiter holds it. */
    double handOverTo(TrackedAcquisition next, SimulatedCluster cluster) {
        long released = eventQueue.now();
        lease().close();
        cluster.advanceUntil(next::isServed, 10 * SimulatedCluster.LEASE.toNanos());
        return (double) (next.settledAt - released) / SimulatedCluster.DELAY;
    }
}
