package io.coordination.spring.adapter;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;
import org.springframework.scheduling.TaskScheduler;

/**
 * A Spring Integration lock registry backed by leases. As in Spring Integration's own distributed registries, locks are
 * owned by a thread, are reentrant, and do not support conditions. The time to live becomes the maximum hold, and
 * restarts on each reentry and renewal. Thread-safe.
 *
 * <p>A lost lease causes a {@code LeaseLoss} event. While the store is unavailable, {@code tryLock} throws
 * {@code LockNotAcquiredException}, and {@code lock} keeps waiting. {@code unlock} waits for the store to confirm the
 * release. These cases differ from {@code JdbcLockRegistry} or {@code RedisLockRegistry}:
 *
 * <ul>
 *   <li>Unlocking or renewing a lock that the thread does not own throws {@code IllegalMonitorStateException}.
 *   <li>Unlocking after the time to live, or after any other loss, always throws
 *       {@code ConcurrentModificationException}.
 *   <li>A thread that reenters after the time to live acquires the lock again, with a new fencing token. After any
 *       other loss, the reentry fails.
 *   <li>When the time to live ends, the holder's instance releases the lock, so others get it one round trip later.
 *   <li>There is no cache to configure, because a lock object is forgotten when nothing refers to it.
 *   <li>Exceptions have other messages, which name the lock and the reason of the loss.
 * </ul>
 *
 * <p>A deadlock through one of these locks is broken after 1.5 s, even within one instance.
 *
 * <p>Requires Spring Integration 7. With version 6, use {@link LeaseLockRegistry}.
 */
public class CoordinationLockRegistry
        implements ExpirableLockRegistry<DistributedLock>, RenewableLockRegistry<DistributedLock> {
    private final LeaseLockRegistry registry;

    /**
     * Creates a registry backed by the given lock manager.
     *
     * @param name the lock name used in settings and meters; registries with the same name share their locks
     */
    public CoordinationLockRegistry(DistributedLockManager locks, String name) {
        this(new LeaseLockRegistry(locks, name));
    }

    CoordinationLockRegistry(LeaseLockRegistry registry) {
        this.registry = registry;
    }

    /**
     * Returns the lock for the given key. Equal keys yield the same lock object.
     *
     * @param key a string, a UUID, a number or an enum constant
     */
    @Override
    public DistributedLock obtain(Object key) {
        return (DistributedLock) registry.intern(new DistributedLockAdapter(registry.newLock(key)));
    }

    /** {@return the lease that the calling thread holds for the given key} The lease provides the fencing token. */
    public Optional<Lease> lease(Object key) {
        return registry.lease(key);
    }

    @Override
    public void renewLock(Object key) {
        registry.renewLock(key);
    }

    @Override
    public void renewLock(Object key, Duration ttl) {
        registry.renewLock(key, ttl);
    }

    /** Disables the time to live from now on. The scheduler is not used, because leases are renewed automatically. */
    @Override
    public void setRenewalTaskScheduler(TaskScheduler scheduler) {
        registry.setRenewalTaskScheduler(scheduler);
    }

    /** Does nothing, because only locks that are held or still referenced use memory. */
    @Override
    public void expireUnusedOlderThan(long age) {
        registry.expireUnusedOlderThan(age);
    }

    private record DistributedLockAdapter(TimedLock delegate) implements TimedLock, DistributedLock {
        @Override
        public boolean tryAcquire(Duration timeout, @Nullable Duration ttl) throws InterruptedException {
            return delegate.tryAcquire(timeout, ttl);
        }

        @Override
        public void lock(Duration ttl) {
            acquireUninterruptibly(ttl);
        }

        @Override
        public boolean tryLock(Duration timeout, Duration ttl) throws InterruptedException {
            return tryAcquire(timeout, ttl);
        }

        @Override
        public void unlock() {
            delegate.unlock();
        }

        @Override
        public String toString() {
            return delegate.toString();
        }
    }
}
