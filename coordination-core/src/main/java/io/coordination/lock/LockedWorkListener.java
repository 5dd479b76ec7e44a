package io.coordination.lock;

/**
 * Prepares a thread for its work under a newly acquired lease, for example by discarding previously cached data.
 *
 * <p>The listener is called on that thread and may block. It runs when a blocking acquisition returns, before the body
 * of {@code callAsync}, or when the thread {@linkplain Lease#enter() enters} a lease that was acquired elsewhere. It is
 * skipped if it has already run on the thread since the lease was granted, so it is not repeated for re-entry or for
 * each of several leases. An exception propagates to the caller, and a blocking acquisition then releases its lease.
 */
@FunctionalInterface
public interface LockedWorkListener {

    void beforeWork(Lease lease);
}
