package io.coordination.lock;

import org.jspecify.annotations.Nullable;

/**
 * A store whose calls block until it responds, such as a database. {@link ThreadedLeaseStore} adapts it to a
 * {@link LeaseStore}. The contract of {@code LeaseStore} applies, with the following differences.
 *
 * <p>Methods are called from several threads concurrently, even for the same resource. They block until the store has
 * responded or its own timeout has expired. Failures are thrown as exceptions, in which case the store may still have
 * done its work.
 */
public interface BlockingLeaseStore {

    /** Like {@link LeaseStore#acquire}, but throws an exception if there is no response. */
    AcquireAnswer acquire(LeaseRequest request) throws Exception;

    /**
     * Performs a {@link #release} and an {@link #acquire} of the same resource in one step, if the given {@link Ticket}
     * holds the resource and no other ticket is waiting.
     *
     * @return the grant, or {@code null} if nothing was changed, in which case the two calls are made separately
     */
    default AcquireAnswer.@Nullable Granted reacquire(Ticket released, LeaseRequest request) throws Exception {
        return null;
    }

    /** Like {@link LeaseStore#renew}, but throws an exception if there is no response. */
    RenewAnswer renew(LeaseRequest request) throws Exception;

    /** Like {@link LeaseStore#release}, but throws an exception if there is no response. */
    void release(Resource resource, Ticket ticket) throws Exception;

    /**
     * Returns a description of a condition that endangers leases even though the store responds, with the remedy, or
     * {@code null} if none is known. Used in logs and health details.
     */
    default @Nullable String warning() throws Exception {
        return null;
    }

    /** Returns the batch operations, or {@code null} if the store accepts only one request at a time. */
    default @Nullable LeaseBatches batches() {
        return null;
    }

    /**
     * Describes what currently slows down calls to the store, or returns {@code null}; see
     * {@link LeaseStore#bottleneck}. Must not block.
     */
    default @Nullable String bottleneck() {
        return null;
    }
}
