package io.coordination.lock;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends many requests to a {@link BlockingLeaseStore} at once. The rules of that store hold for each request.
 *
 * <p>Threads: called from several at once. Blocking: until the store has answered, or a timeout of its own, unless it {@link #isAsynchronous}. Each method returns one future
 * for each request, in their order. A future may complete after the call has returned, but must do so within the store's timeout.
 *
 * <p>Failure: a request that fails alone fails only its future. An exception fails all. The store may have done the work in both cases.
 *
 * <p>Duplicates and order: acquisitions and releases name a resource at most once in a batch, and the next one for that resource is sent
 * after its future has completed. Renewals have no order.
 */
public interface LeaseBatches {

    /** No batch has more requests. */
    int MAXIMUM_SIZE = 1_000;

    /**
     * Whether all methods return at once. They are then called on the thread that brings a request, and the thread that completes a future
     * tells the lock manager. That saves two changes of thread.
     */
    default boolean isAsynchronous() {
        return false;
    }

    /** As {@link BlockingLeaseStore#acquire} for each request. */
    List<CompletableFuture<AcquireAnswer>> acquire(List<LeaseRequest> requests) throws Exception;

    /** As {@link BlockingLeaseStore#renew} for each request. */
    List<CompletableFuture<RenewAnswer>> renew(List<LeaseRequest> requests) throws Exception;

    /** As {@link BlockingLeaseStore#release} for each request. */
    List<CompletableFuture<ReleaseAnswer>> release(List<LeaseRelease> releases) throws Exception;
}
