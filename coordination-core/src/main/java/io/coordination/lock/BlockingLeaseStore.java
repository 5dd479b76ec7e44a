package io.coordination.lock;

import org.jspecify.annotations.Nullable;

/**
 * A store whose calls block until it has answered, as those of a database do. A {@link ThreadedLeaseStore} makes a {@link LeaseStore} of it. The
 * rules of that one hold here too, except:
 *
 * <p>Threads: called from several at once, also for one resource. Blocking: until the store has answered, or a time-out of its own. Failure:
 * exceptions are thrown. The store may have done its work then.
 */
public interface BlockingLeaseStore {

    /** As {@link LeaseStore#acquire}. Throws if there is no answer. */
    AcquireAnswer acquire(LeaseRequest request) throws Exception;

    /**
     * Does a {@link #release} and an {@link #acquire} of the same resource in one step, if the ticket holds it and no other waits.
     *
     * @return null if it has changed nothing; then the two calls follow
     */
    default AcquireAnswer.@Nullable Granted reacquire(Ticket released, LeaseRequest request) throws Exception {
        return null;
    }

    /** As {@link LeaseStore#renew}. Throws if there is no answer. */
    RenewAnswer renew(LeaseRequest request) throws Exception;

    /** As {@link LeaseStore#release}. Throws if there is no answer. */
    void release(Resource resource, Ticket ticket) throws Exception;

    /** Returns what endangers leases although the store answers, with the remedy; null if nothing is known. For logs and health. */
    default @Nullable String warning() throws Exception {
        return null;
    }

    /** Returns the calls for many requests at once; null if the store takes only one at a time. */
    default @Nullable LeaseBatches batches() {
        return null;
    }

    /** As {@link LeaseStore#bottleneck}. Must not block. */
    default @Nullable String bottleneck() {
        return null;
    }
}
