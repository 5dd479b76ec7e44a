package io.coordination.lock;

/**
 * Work without a result that runs under a lease. {@code X} is its checked exception, or {@code RuntimeException} if it
 * has none.
 */
@FunctionalInterface
public interface LockedRun<X extends Exception> {

    /** Performs the work. The lease is closed automatically when this method returns. */
    void run(Lease lease) throws X;
}
