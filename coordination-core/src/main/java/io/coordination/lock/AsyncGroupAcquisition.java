package io.coordination.lock;

import io.coordination.runtime.internal.Futures;
import io.coordination.time.TimeSource;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Acquires a {@link LockSet} without blocking a thread, one resource at a time. */
@SuppressWarnings("FutureReturnValueIgnored") // the outcome of each stage added here is propagated to the result
final class AsyncGroupAcquisition {
    private final BiFunction<Resource, LockOptions, CompletableFuture<Lease>> acquirer;
    private final Map<Resource, Lease> heldLeases;
    private final GroupAcquisition group;
    private final CompletableFuture<Lease> result = new CompletableFuture<>();
    private volatile @Nullable CompletableFuture<Lease> pendingRequest;
    private volatile boolean isStopped;

    /**
     * Creates an acquisition that has not started.
     *
     * @param heldLeases leases that are re-entered instead of acquired
     * @param acquirer acquires one resource, like a manager's {@code acquireAsync}
     */
    AsyncGroupAcquisition(
            LockSet locks,
            Map<Resource, Lease> heldLeases,
            TimeSource time,
            BiFunction<Resource, LockOptions, CompletableFuture<Lease>> acquirer) {
        this.acquirer = acquirer;
        this.heldLeases = heldLeases;
        this.group = new GroupAcquisition(locks, heldLeases.keySet(), time, this::stop);
    }

    CompletableFuture<Lease> start() {
        result.whenComplete((lease, failure) -> stop());
        acquireRemaining();
        return result;
    }

    /** Ends the wait. May be called from any thread. The leases are released once the pending request has ended. */
    private void stop() {
        isStopped = true;
        CompletableFuture<Lease> request = pendingRequest;
        if (request != null) {
            request.cancel(false);
        }
    }

    /**
     * Acquires the remaining resources. Requests that complete immediately are handled in a loop, because a chain of
     * 1,000 stages could overflow the stack.
     */
    private void acquireRemaining() {
        try {
            while (!group.isComplete()) {
                CompletableFuture<Lease> request = pendingRequest == null ? request() : pendingRequest;
                if (!request.isDone()) {
                    request.whenComplete((lease, failure) -> acquireRemaining());
                    return;
                }
                pendingRequest = null;
                group.add(request.join());
            }
            Lease combined = group.finish();
            LeaseHandle.forEach(combined, LeaseHandle::storeMinimumHold);
            if (!result.complete(combined)) {
                group.releaseAll();
            }
        } catch (RuntimeException | Error failure) {
            fail(Futures.unwrap(failure));
        }
    }

    private CompletableFuture<Lease> request() {
        Resource resource = group.nextResource();
        Lease reentered = reenter(resource);
        CompletableFuture<Lease> request = reentered == null
                ? acquirer.apply(resource, group.nextOptions())
                : CompletableFuture.completedFuture(reentered);
        pendingRequest = request;
        if (isStopped) {
            request.cancel(false);
        }
        return request;
    }

    /**
     * Re-enters the caller's lease on the resource. Returns null if the caller holds no such lease, or has released it.
     */
    private @Nullable Lease reenter(Resource resource) {
        Lease outer = heldLeases.get(resource);
        try {
            return outer == null ? null : outer.reenter();
        } catch (IllegalStateException released) {
            return null;
        }
    }

    private void fail(Throwable failure) {
        LeaseLostException lost = failure instanceof CancellationException ? group.leaseLoss() : null;
        Throwable translatedFailure =
                failure instanceof LockNotAcquiredException notAcquired ? group.translateFailure(notAcquired) : failure;
        Throwable finalFailure = lost == null ? translatedFailure : lost;
        Lease releasedLeases = group.releaseAll();
        if (GroupAcquisition.isStoreFailure(failure)) {
            result.completeExceptionally(finalFailure);
        } else {
            releasedLeases.closeAsync().thenRun(() -> result.completeExceptionally(finalFailure));
        }
    }
}
