package io.coordination.benchmarks.stores;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;

/** The locks of one library in one instance. Thread-safe. */
interface Locker {

    /** Waits for the lock and releases it immediately. */
    void acquireAndRelease(String key) throws Exception;

    /** The locks of the starter, with default options. */
    static Locker leases(Instance instance) {
        DistributedLockManager locks = instance.locks();
        return key -> locks.run(Resource.of("benchmark", key), LockOptions.defaults(), lease -> {});
    }
}
