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
 * Keeps the locks of Spring Integration as leases. As in its own distributed registries, a lock belongs to a thread, is reentrant, and has
 * no conditions. The time to live is the maximum hold; it begins anew with each entry and renewal. Safe for any thread.
 *
 * <p>Needs Spring Integration 7. With version 6, use {@link LeaseLockRegistry}.
 */
public class CoordinationLockRegistry
        implements ExpirableLockRegistry<DistributedLock>, RenewableLockRegistry<DistributedLock> {
    private final LeaseLockRegistry registry;

    /** @param name of the locks in settings and meters; registries with the same one share their locks */
    public CoordinationLockRegistry(DistributedLockManager locks, String name) {
        this(new LeaseLockRegistry(locks, name));
    }

    CoordinationLockRegistry(LeaseLockRegistry registry) {
        this.registry = registry;
    }

    /**
     * Returns the same object for the same key.
     *
     * @param key a text, a UUID, a number or an enum constant
     */
    @Override
    public DistributedLock obtain(Object key) {
        return (DistributedLock) registry.intern(new WithTimeToLive(registry.newLock(key)));
    }

    /** {@return the lease with which the calling thread holds a key} It has the fencing token. */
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

    /** Locks have no time to live from now on. The scheduler is not needed: leases renew themselves. */
    @Override
    public void setRenewalTaskScheduler(TaskScheduler scheduler) {
        registry.setRenewalTaskScheduler(scheduler);
    }

    /** Has nothing to do: only locks that are held or referred to take memory. */
    @Override
    public void expireUnusedOlderThan(long age) {
        registry.expireUnusedOlderThan(age);
    }

    private record WithTimeToLive(TimedLock plain) implements TimedLock, DistributedLock {
        @Override
        public boolean enter(Duration wait, @Nullable Duration ttl) throws InterruptedException {
            return plain.enter(wait, ttl);
        }

        @Override
        public void lock(Duration ttl) {
            enterUninterruptibly(ttl);
        }

        @Override
        public boolean tryLock(Duration wait, Duration ttl) throws InterruptedException {
            return enter(wait, ttl);
        }

        @Override
        public void unlock() {
            plain.unlock();
        }

        @Override
        public String toString() {
            return plain.toString();
        }
    }
}
