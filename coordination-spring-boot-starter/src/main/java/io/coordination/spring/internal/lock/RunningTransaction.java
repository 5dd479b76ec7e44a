package io.coordination.spring.internal.lock;

import io.coordination.lock.Lease;
import io.coordination.lock.internal.FenceableLease;

/** The transaction of the thread that calls an annotated method, if there is one. */
@FunctionalInterface
public interface RunningTransaction {

    /** For applications without transactions. */
    RunningTransaction NONE = lease -> false;

    /**
     * Takes ownership of the lease: checks it before the commit, and releases it after the transaction completes.
     *
     * @return false if there is no transaction
     */
    boolean adopt(Lease lease);

    /**
     * If there is a transaction, gives it a second handle on the same grant. The lock is released when both handles are
     * closed.
     */
    default void adoptSecondHandle(Lease lease) {
        Lease second = lease.reenter();
        if (adopt(second)) {
            markRetained(second);
        } else {
            second.close();
        }
    }

    /** Declares that only the transaction still needs an adopted lease. */
    static void markRetained(Lease lease) {
        FenceableLease.forEach(lease, FenceableLease::markRetained);
    }
}
