package io.coordination.spring.adapter;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.FenceableLease;
import io.coordination.spring.method.NumberText;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;
import org.springframework.scheduling.TaskScheduler;

/**
 * The equivalent of {@link CoordinationLockRegistry} for Spring Integration 6, as used by Spring Boot 3.5. It behaves
 * the same, but returns plain {@link Lock}s. It also works with version 7, and shares its locks with a
 * {@code CoordinationLockRegistry} of the same name.
 */
@SuppressWarnings({"rawtypes", "unchecked"}) // These interfaces have no type parameter in version 6
public class LeaseLockRegistry implements ExpirableLockRegistry, RenewableLockRegistry {
    private record Owner(Resource resource, Thread thread) {}

    /**
     * A lease held by a thread, with its reentrant hold count.
     *
     * @param isReentryRejected whether a reentry failed because the lease was lost. The thread may still unlock, but is
     *     not required to; {@code LockRegistryLeaderInitiator}, for example, does not.
     */
    private record HeldLease(Lease lease, int holdCount, boolean isReentryRejected) {}

    private final Supplier<DistributedLockManager> locks;
    private final String name;
    private final Map<Owner, HeldLease> heldLeases = new ConcurrentHashMap<>();

    /** The locks that callers still reference. Guarded by its own monitor. */
    private final Map<Lock, WeakReference<Lock>> obtainedLocks = new WeakHashMap<>();

    private volatile boolean autoRenew;

    /**
     * Creates a registry backed by the given lock manager.
     *
     * @param name the lock name used in settings and meters; registries with the same name share their locks
     */
    public LeaseLockRegistry(DistributedLockManager locks, String name) {
        this(name, () -> locks);
    }

    LeaseLockRegistry(String name, Supplier<DistributedLockManager> locks) {
        this.locks = locks;
        this.name = Resource.named(name).name();
    }

    /**
     * Returns the lock for the given key. Equal keys yield the same lock object.
     *
     * @param key a string, a UUID, a number or an enum constant
     */
    @Override
    public Lock obtain(Object key) {
        return intern(newLock(key));
    }

    /** Returns an equal lock that a caller still references, or the given lock if there is none. */
    Lock intern(Lock lock) {
        synchronized (obtainedLocks) {
            WeakReference<Lock> reference = obtainedLocks.get(lock);
            Lock existing = reference == null ? null : reference.get();
            if (existing != null) {
                return existing;
            }
            obtainedLocks.put(lock, new WeakReference<>(lock));
            return lock;
        }
    }

    /** Creates a lock. Locks with the same key are equal. */
    TimedLock newLock(Object key) {
        return new LeasedLock(this, resource(key));
    }

    /** {@return the lease that the calling thread holds for the given key} The lease provides the fencing token. */
    public Optional<Lease> lease(Object key) {
        return Optional.ofNullable(heldLeases.get(new Owner(resource(key), Thread.currentThread())))
                .filter(held -> !held.isReentryRejected)
                .map(HeldLease::lease);
    }

    @Override
    public void renewLock(Object key) {
        renew(resource(key), null);
    }

    @Override
    public void renewLock(Object key, Duration ttl) {
        renew(resource(key), ttl);
    }

    /** Disables the time to live from now on. The scheduler is not used, because leases are renewed automatically. */
    @Override
    public void setRenewalTaskScheduler(TaskScheduler scheduler) {
        autoRenew = true;
    }

    /** Does nothing, because only locks that are held or still referenced use memory. */
    @Override
    public void expireUnusedOlderThan(long age) {}

    private Resource resource(Object key) {
        if (!(key instanceof CharSequence || key instanceof UUID || key instanceof Number || key instanceof Enum)) {
            throw new IllegalArgumentException("The key of a lock in \"" + name + "\" is a "
                    + key.getClass().getName()
                    + ", whose string form may differ between instances. Use a string, a UUID or a number.");
        }
        String numberText = key instanceof Number number ? NumberText.of(number) : null;
        String text = key instanceof Enum<?> constant
                ? constant.name()
                : Objects.requireNonNullElse(numberText, key.toString());
        try {
            return Resource.of(name, text);
        } catch (IllegalArgumentException invalidKey) {
            return Resource.of(
                    name,
                    UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                            .toString());
        }
    }

    private Duration maximumHold(Resource resource, @Nullable Duration ttl) {
        return autoRenew
                ? LockOptions.LONGEST
                : ttl == null ? locks.get().optionsFor(resource).maximumHold() : clamp(ttl);
    }

    private static Duration clamp(Duration duration) {
        return duration.isNegative()
                ? Duration.ZERO
                : duration.compareTo(LockOptions.LONGEST) > 0 ? LockOptions.LONGEST : duration;
    }

    /**
     * Acquires or reenters the lock. If the time to live has expired, a reentering thread reacquires the lock. If the
     * lease was lost for any other reason, the reentry is rejected.
     */
    private boolean tryAcquire(Resource resource, Duration timeout, @Nullable Duration ttl)
            throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Owner owner = new Owner(resource, Thread.currentThread());
        HeldLease current = heldLeases.get(owner);
        if (current == null || current.isReentryRejected) {
            return acquire(owner, timeout, ttl, 1);
        }
        try {
            current.lease.holdFor(Duration.ZERO, maximumHold(resource, ttl));
        } catch (LeaseLostException lost) {
            boolean isReacquired = lost.loss().reason() == LeaseLoss.Reason.MAXIMUM_HOLD
                    && acquire(owner, timeout, ttl, current.holdCount + 1);
            if (!isReacquired) {
                heldLeases.put(owner, new HeldLease(current.lease, current.holdCount, true));
            }
            return isReacquired;
        }
        heldLeases.put(owner, new HeldLease(current.lease, current.holdCount + 1, false));
        return true;
    }

    private boolean acquire(Owner owner, Duration timeout, @Nullable Duration ttl, int holdCount)
            throws InterruptedException {
        LockOptions options = locks.get()
                .optionsFor(owner.resource)
                .withWaitAtMost(clamp(timeout))
                .withMaximumHold(maximumHold(owner.resource, ttl))
                .withRenew(true);
        // A call without a timeout cannot return false, so a deadlock must be reported as an exception
        Optional<Lease> lease = timeout.equals(LockOptions.LONGEST)
                ? Optional.of(locks.get().acquire(owner.resource, options))
                : locks.get().tryAcquire(owner.resource, options);
        if (lease.orElse(null) instanceof FenceableLease handle) {
            handle.confineToThread();
        }
        lease.ifPresent(acquired -> heldLeases.put(owner, new HeldLease(acquired, holdCount, false)));
        return lease.isPresent();
    }

    private void renew(Resource resource, @Nullable Duration ttl) {
        Owner owner = new Owner(resource, Thread.currentThread());
        try {
            requireHeldLease(owner).lease.holdFor(Duration.ZERO, maximumHold(resource, ttl));
        } catch (LeaseLostException lost) {
            throw new IllegalStateException(lost.getMessage(), lost);
        }
    }

    private void release(Resource resource) {
        Owner owner = new Owner(resource, Thread.currentThread());
        HeldLease current = requireHeldLease(owner);
        if (current.holdCount > 1) {
            heldLeases.put(owner, new HeldLease(current.lease, current.holdCount - 1, current.isReentryRejected));
            return;
        }
        heldLeases.remove(owner);
        try {
            current.lease.ensureHeld();
        } catch (LeaseLostException lost) {
            throw new ConcurrentModificationException(lost.getMessage(), lost);
        } finally {
            current.lease.closeAndWait();
        }
    }

    private HeldLease requireHeldLease(Owner owner) {
        HeldLease held = heldLeases.get(owner);
        if (held == null) {
            throw new IllegalMonitorStateException(
                    "This thread does not own the lock " + owner.resource + ". Use the thread that acquired it.");
        }
        return held;
    }

    private record LeasedLock(LeaseLockRegistry registry, Resource resource) implements TimedLock {
        @Override
        public boolean tryAcquire(Duration timeout, @Nullable Duration ttl) throws InterruptedException {
            return registry.tryAcquire(resource, timeout, ttl);
        }

        @Override
        public void unlock() {
            registry.release(resource);
        }

        @Override
        public String toString() {
            return resource.toString();
        }
    }
}
