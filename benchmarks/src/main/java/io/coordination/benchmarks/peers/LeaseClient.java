package io.coordination.benchmarks.peers;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import org.jspecify.annotations.Nullable;

/** Acquires leases from a lock manager. */
final class LeaseClient implements Locks.Client {

    private final DistributedLockManager manager;
    private @Nullable Lease lease;

    LeaseClient(DistributedLockManager manager) {
        this.manager = manager;
    }

    @Override
    public void acquire(String name) throws InterruptedException {
        lease = manager.acquire(Resource.named(name), Voters.LONG_WAIT_OPTIONS);
    }

    @Override
    public void release() {
        Lease held = lease;
        if (held != null) {
            held.close();
        }
    }
}
