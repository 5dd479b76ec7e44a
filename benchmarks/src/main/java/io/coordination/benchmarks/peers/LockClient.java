package io.coordination.benchmarks.peers;

import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A client for any implementation that provides {@link Lock}s by name. */
final class LockClient implements Locks.Client {

    private final Function<String, Lock> lockProvider;
    private @Nullable Lock heldLock;

    LockClient(Function<String, Lock> lockProvider) {
        this.lockProvider = lockProvider;
    }

    @Override
    @SuppressWarnings("LockNotBeforeTry") // the lock is released in a separate call
    public void acquire(String name) {
        Lock lock = lockProvider.apply(name);
        lock.lock();
        heldLock = lock;
    }

    @Override
    public void release() {
        Lock lock = heldLock;
        if (lock != null) {
            lock.unlock();
        }
    }
}
