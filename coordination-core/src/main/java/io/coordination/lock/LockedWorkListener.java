package io.coordination.lock;

/**
 * Prepares a thread for its work under a newly acquired lease, for example by discarding data that it has cached before.
 *
 * <p>It is called on that thread, and may block: when a blocking acquisition returns, before the body of {@code callAsync}, or when the thread {@linkplain Lease#enter() enters} a lease
 * that was acquired elsewhere. It is not called if it has already run on the thread since the lease was granted, so neither for re-entry nor for each
 * of several leases. Its exception goes to the caller, and a blocking acquisition then releases its lease.
 */
@FunctionalInterface
public interface LockedWorkListener {

    void beforeWork(Lease lease);
}
