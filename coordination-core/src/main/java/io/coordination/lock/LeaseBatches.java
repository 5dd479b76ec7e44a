package io.coordination.lock;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends batches of requests to a {@link BlockingLeaseStore}. The contract of that store applies to each request.
 *
 * <p>Methods are called concurrently. Unless the store {@link #isAsynchronous}, they block until the store responds or
 * its own timeout expires. Each method returns one future per request, in request order. A future may complete after
 * the call has returned, but must do so within the store's timeout.
 *
 * <p>If a single request fails, only its future fails. An exception fails all requests. In both cases, the store may
 * have done the work.
 *
 * <p>A batch of acquisitions or releases contains each resource at most once, and the next request for a resource is
 * sent only after the previous future has completed. Renewals are unordered.
 */
public interface LeaseBatches {

    /** The maximum number of requests in a batch. */
    int MAXIMUM_SIZE = 1_000;

    /**
     * Whether all methods return immediately. If so, they are called on the thread that submits a request, and the
     * thread that completes a future notifies the lock manager. This saves two thread switches.
     */
    default boolean isAsynchronous() {
        return false;
    }

    /** The batch form of {@link BlockingLeaseStore#acquire}. */
    List<CompletableFuture<AcquireAnswer>> acquire(List<LeaseRequest> requests) throws Exception;

    /** The batch form of {@link BlockingLeaseStore#renew}. */
    List<CompletableFuture<RenewAnswer>> renew(List<LeaseRequest> requests) throws Exception;

    /** The batch form of {@link BlockingLeaseStore#release}. */
    List<CompletableFuture<ReleaseAnswer>> release(List<LeaseRelease> releases) throws Exception;
}
