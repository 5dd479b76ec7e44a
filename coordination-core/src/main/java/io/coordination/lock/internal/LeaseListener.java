package io.coordination.lock.internal;

import io.coordination.lock.Lease;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Takes part in the acquisitions of one lock manager. Fencing, the journal, caches and tracing use this. */
public interface LeaseListener {

    /** Lets a listener read the leases that the calling thread holds in the manager. */
    interface Callers {

        /** Returns the leases that a new transaction of the calling thread runs under, one for each resource. */
        List<FenceableLease> leasesOfThread();

        boolean isThreadUnderLock();

        /** Asks all listeners; see {@link LeaseListener#findPoolCheck}. */
        @Nullable
        PoolCheck findPoolCheck();

        /** Forgets the leases that the calling thread has acquired, but has neither entered nor closed. */
        void forgetUnboundLeases();
    }

    /** Called once, when the lock manager is built. */
    default void connect(Callers callers) {}

    /**
     * Called on a thread that is about to block for a lock. Must not block. Returns null unless the thread keeps a
     * connection.
     */
    default @Nullable PoolCheck findPoolCheck() {
        return null;
    }

    /**
     * Called on the acquiring thread, unless the lock was granted or refused at once. Must not block. The supplier is
     * called when the lock turns out to be busy. Its consumer receives the outcome: {@code acquired}, {@code busy},
     * {@code cancelled} or {@code failed}.
     */
    default @Nullable Supplier<Consumer<String>> traceWait(String lockName) {
        return null;
    }

    /**
     * Delays the use of newly granted leases. Must not block. If the future fails, the leases are released and the caller
     * receives the exception. If it completes with false, the caller acquires them again. A caller that gives up
     * cancels it.
     *
     * @param waiting the owners that are blocked meanwhile
     */
    default @Nullable CompletableFuture<Boolean> check(List<Lease> granted, List<LeaseOwner> waiting) {
        return null;
    }

    /**
     * Called on a thread that has acquired, entered or re-entered these leases, before its other listeners. It may
     * block. An exception reaches the caller.
     *
     * @param isAsync whether the work is an asynchronous body, which does not belong to the thread's transaction
     */
    default void beforeWork(List<FenceableLease> leases, boolean isAsync) {}

    /** Called on a thread that closes its last handle of a fenced lease. It may open another, and must not throw. */
    default void beforeRelease(FenceableLease lease) {}

    /** Called on a thread that may have entered its first lock, or left its last. Must not throw. */
    default void onThreadChanged() {}
}
