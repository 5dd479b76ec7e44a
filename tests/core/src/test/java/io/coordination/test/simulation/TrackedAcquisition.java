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
    private long completedAt = Long.MAX_VALUE;
    private @Nullable Lease lease;
    private @Nullable Throwable refusal;

    @SuppressWarnings("FutureReturnValueIgnored") // both outcomes are recorded
    TrackedAcquisition(SimulatedProcess process, Resource resource, LockOptions options, EventQueue eventQueue) {
        this.process = process;
        this.eventQueue = eventQueue;
        this.requestedAt = eventQueue.now();
        process.locks.acquireAsync(resource, options).whenComplete((granted, failure) -> {
            completedAt = eventQueue.now();
            lease = granted;
            refusal = failure;
            if (granted != null) {
                granted.onLost(losses::add);
            }
        });
    }

    boolean isGranted() {
        return lease != null;
    }

    boolean isRefused() {
        return refusal != null;
    }

    Lease lease() {
        return Objects.requireNonNull(lease, "the lock has not been granted");
    }

    Throwable refusal() {
        return Objects.requireNonNull(refusal, "the acquisition has not been refused");
    }

    List<LeaseLoss> losses() {
        return losses;
    }

    long completedAt() {
        return completedAt;
    }

    /** Returns how long the acquisition took, in message delays. */
    double messageDelays() {
        return (double) (completedAt - requestedAt) / SimulatedCluster.DELAY_NANOS;
    }

    /** Releases the lease, and returns the number of message delays until the next waiter holds it. */
    double handOverTo(TrackedAcquisition next, SimulatedCluster cluster) {
        long releasedAt = eventQueue.now();
        lease().close();
        cluster.advanceUntil(next::isGranted, 10 * SimulatedCluster.LEASE.toNanos());
        return (double) (next.completedAt - releasedAt) / SimulatedCluster.DELAY_NANOS;
    }
}
