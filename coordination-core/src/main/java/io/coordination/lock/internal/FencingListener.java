package io.coordination.lock.internal;

import java.util.List;

/** Fences the transactions that run under {@linkplain io.coordination.lock.LockOptions#fenced() fenced} leases. */
public interface FencingListener {

    /** The leases of the calling thread. */
    interface ThreadLeases {

        /** Returns the leases that a new transaction runs under, one for each resource. */
        List<FenceableLease> list();

        /** Stops listing the leases that the thread has acquired, but has neither entered nor closed. */
        void forgetLeasesWithoutFrame();
    }

    /** Called once, when the lock manager is built. */
    void connect(ThreadLeases leases);

    /**
     * Called on a thread that has acquired, entered or re-entered these leases, before its other listeners. It may
     * block. An exception reaches the caller.
     */
    void beforeWork(List<FenceableLease> leases);

    /** Like {@link #beforeWork}, before an asynchronous body, which does not belong to the transaction of its thread. */
    void beforeAsyncWork(List<FenceableLease> leases);

    /** Called on the thread that closes the last handle of a fenced lease. It may open another, and must not throw. */
    void beforeRelease(FenceableLease lease);
}
