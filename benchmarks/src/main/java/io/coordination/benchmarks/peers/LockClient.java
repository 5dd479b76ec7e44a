package io.coordination.benchmarks.peers;

import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A client for any implementation that provides {@link Lock}s by name. */
final class LockClient implements Locks.Client {

    private final Function<String, Lock> locks;
    private @Nullable Lock held;

    LockClient(Function<String, Lock> locks) {
        this.locks = locks;
    }

    @Override
    @SuppressWarnings("LockNotBeforeTry") // the lock is released in a separate call
    public void acquire(String name) {
        Lock lock = locks.apply(name);
        lock.lock();
        held = lock;
    }

    @Override
    public void release() {
        Lock lock = held;
        if (lock != null) {
            lock.unlock();
        }
    }
}
