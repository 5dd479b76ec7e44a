package io.coordination.lock;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Acquires the locks of annotated methods and operations. One plain lock goes through {@code acquire} or {@code acquireAsync}, because aspects and mocks
 * of an application may know only these.
 */
public final class LockSets {

    private LockSets() {}

    /** As {@link DistributedLockManager#acquireAll(LockSet)}. */
    public static Lease acquire(DistributedLockManager manager, LockSet locks) throws InterruptedException {
        return locks.isPlainLock()
                ? manager.acquire(locks.resources().get(0), locks.options().get(0))
                : manager.acquireAll(locks);
    }

    /** As {@link DistributedLockManager#acquireAllAsync(LockSet, Map)}. */
    public static CompletableFuture<Lease> acquireAsync(
            DistributedLockManager manager, LockSet locks, Map<Resource, Lease> held) {
        return locks.isPlainLock() && !held.containsKey(locks.resources().get(0))
                ? manager.acquireAsync(locks.resources().get(0), locks.options().get(0))
                : manager.acquireAllAsync(locks, held);
    }

    /** Closes a lease and ends its minimum holds, so that the caller can acquire the same locks again. */
    public static void closeWithoutHold(Lease lease) {
        LeaseHandle.forEach(lease, LeaseHandle::closeWithoutHold);
        lease.close();
    }
}
