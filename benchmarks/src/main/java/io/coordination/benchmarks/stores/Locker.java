package io.coordination.benchmarks.stores;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;

/** Acquires and releases locks with one library on one instance. Thread-safe. */
interface Locker {

    /** Waits for the lock and releases it immediately. */
    void acquireAndRelease(String key) throws Exception;

    /** Returns a locker that uses the starter's locks, with the configured options. */
    static Locker forStarter(Instance instance) {
        DistributedLockManager locks = instance.locks();
        return key -> locks.run(Resource.of("benchmark", key), lease -> {});
    }
}
