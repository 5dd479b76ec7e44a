package io.coordination.spring.adapter;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.support.locks.DefaultLockRegistry;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.support.locks.PassThruLockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.ClassUtils;

/**
 * A lock registry for migrations that acquires a lease first, and then the lock of the application's previous registry.
 */
@SuppressWarnings({"rawtypes", "unchecked"}) // Spring Integration 6 has no type parameters
final class SideBySideRegistry extends LeaseLockRegistry {
    private static final boolean IS_VERSION_7 = ClassUtils.isPresent(
            "org.springframework.integration.support.locks.DistributedLock", SideBySideRegistry.class.getClassLoader());

    private final LockRegistry previous;

    private SideBySideRegistry(String name, Supplier<DistributedLockManager> locks, LockRegistry previous) {
        super(name, locks);
        this.previous = previous;
    }

    /** Wraps a third-party distributed registry. Any other bean is returned unchanged. */
    static Object wrapIfNecessary(Object bean, String name, Supplier<DistributedLockManager> locks) {
        boolean isExempt = bean instanceof LeaseLockRegistry
                || (IS_VERSION_7 && bean instanceof CoordinationLockRegistry)
                || bean instanceof DefaultLockRegistry
                || bean instanceof PassThruLockRegistry;
        if (isExempt || !(bean instanceof LockRegistry previous)) {
            return bean;
        }
        SideBySideRegistry wrapper = new SideBySideRegistry(name, locks, previous);
        return IS_VERSION_7 ? new CoordinationLockRegistry(wrapper) : wrapper;
    }

    @Override
    TimedLock newLock(Object key) {
        return new CompositeLock(super.newLock(key), previous.obtain(key));
    }

    @Override
    public void renewLock(Object key) {
        if (previous instanceof RenewableLockRegistry<?> renewable) {
            renewable.renewLock(key);
        }
        super.renewLock(key, LockOptions.LONGEST);
    }

    @Override
    public void renewLock(Object key, Duration ttl) {
        if (previous instanceof RenewableLockRegistry<?> renewable) {
            renewable.renewLock(key, ttl);
        }
        super.renewLock(key, LockOptions.LONGEST);
    }

    @Override
    public void setRenewalTaskScheduler(TaskScheduler scheduler) {
        if (previous instanceof RenewableLockRegistry<?> renewable) {
            renewable.setRenewalTaskScheduler(scheduler);
        }
    }

    @Override
    public void expireUnusedOlderThan(long age) {
        if (previous instanceof ExpirableLockRegistry<?> expirable) {
            expirable.expireUnusedOlderThan(age);
        }
    }

    /**
     * A pair of locks that are acquired and released together. The lease has no time to live, because the previous
     * registry may renew its lock automatically.
     */
    private record CompositeLock(TimedLock leaseLock, Lock previous) implements TimedLock {
        @Override
        public boolean tryAcquire(Duration timeout, @Nullable Duration ttl) throws InterruptedException {
            long start = System.nanoTime();
            if (!leaseLock.tryAcquire(timeout, LockOptions.LONGEST)) {
                return false;
            }
            boolean hasBothLocks = false;
            try {
                Duration remaining = Duration.ofMillis(Math.max(
                        0, timeout.minusNanos(System.nanoTime() - start).toMillis()));
                hasBothLocks = ttl != null && previous instanceof DistributedLock timed
                        ? timed.tryLock(remaining, ttl)
                        : previous.tryLock(remaining.toMillis(), TimeUnit.MILLISECONDS);
                return hasBothLocks;
            } finally {
                if (!hasBothLocks) {
                    leaseLock.unlock();
                }
            }
        }

        /** Uses only the lease, because the hash code of a Redis lock changes when it is locked. */
        @Override
        public int hashCode() {
            return leaseLock.hashCode();
        }

        @Override
        public void unlock() {
            try {
                previous.unlock();
            } finally {
                leaseLock.unlock();
            }
        }
    }
}
