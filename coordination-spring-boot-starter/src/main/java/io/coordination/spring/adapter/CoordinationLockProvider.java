package io.coordination.spring.adapter;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.job.ScheduledCall;
import io.coordination.spring.job.ScheduledCalls;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.jspecify.annotations.Nullable;

/**
 * A ShedLock {@code LockProvider} that maps each lock to a lease of the same name. {@code lockAtLeastFor} becomes the
 * minimum hold and {@code lockAtMostFor} the maximum hold. Thread-safe.
 */
public class CoordinationLockProvider implements ExtensibleLockProvider {
    private final Supplier<DistributedLockManager> locks;
    private final @Nullable LockProvider former;
    private final Map<String, Lease> leases = new ConcurrentHashMap<>();

    private volatile @Nullable ScheduledCalls scheduled;

    /**
     * Set while the previous provider is being called. That provider may decorate another wrapped bean, which must not
     * acquire the same lease again.
     */
    private static final ThreadLocal<Boolean> IN_FORMER = new ThreadLocal<>();

    /** Creates a provider backed by the given lock manager. */
    public CoordinationLockProvider(DistributedLockManager locks) {
        this(() -> locks, null);
    }

    private CoordinationLockProvider(Supplier<DistributedLockManager> locks, @Nullable LockProvider former) {
        this.locks = locks;
        this.former = former;
    }

    /**
     * Wraps a third-party provider so that both its lock and a lease are acquired. Any other bean is returned
     * unchanged.
     */
    static Object beside(Object bean, Supplier<DistributedLockManager> locks) {
        return bean instanceof LockProvider former && !(bean instanceof CoordinationLockProvider)
                ? new CoordinationLockProvider(locks, former)
                : bean;
    }

    /**
     * {@return the lease of the most recent lock with this name that has not been unlocked} A job calls this when it
     * starts, to obtain its fencing token.
     */
    public Optional<Lease> lease(String name) {
        return Optional.ofNullable(leases.get(name));
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        if (former != null && IN_FORMER.get() != null) {
            return former.lock(configuration);
        }
        ScheduledCalls calls = scheduled;
        ScheduledCall call = calls == null ? null : calls.enter(configuration.getName());
        return call == null ? take(configuration) : ShedLockTick.lock(call, configuration, () -> take(configuration));
    }

    /** Makes scheduled calls claim their tick before they acquire a lock. */
    void claimTicksOf(ScheduledCalls calls) {
        scheduled = calls;
    }

    private Optional<SimpleLock> take(LockConfiguration configuration) {
        Resource resource = Resource.named(configuration.getName());
        LockOptions options = locks.get()
                .optionsFor(resource)
                .withWaitAtMost(Duration.ZERO)
                .withRenew(true)
                .withMinimumHold(Duration.ZERO)
                .withMaximumHold(LockOptions.LONGEST);
        Lease lease = Uninterruptible.get(() -> locks.get().tryAcquire(resource, options))
                .orElse(null);
        if (lease == null) {
            return Optional.empty();
        }
        Optional<SimpleLock> lock = Optional.empty();
        try {
            lock = former == null
                    ? hold(lease, configuration, null)
                    : lockAt(former, configuration).flatMap(its -> hold(lease, configuration, its));
            return lock;
        } finally {
            if (lock.isEmpty()) {
                lease.closeAndWait();
            }
        }
    }

    private static Optional<SimpleLock> lockAt(LockProvider former, LockConfiguration configuration) {
        IN_FORMER.set(true);
        try {
            return former.lock(configuration);
        } finally {
            IN_FORMER.remove();
        }
    }

    private Optional<SimpleLock> hold(Lease lease, LockConfiguration times, @Nullable SimpleLock ofFormer) {
        // The previous provider may keep its lock alive beyond lockAtMostFor
        Duration atMost = ofFormer == null ? times.getLockAtMostFor() : LockOptions.LONGEST;
        try {
            lease.holdFor(within(times.getLockAtLeastFor(), Duration.ZERO), within(atMost, Duration.ofNanos(1)));
        } catch (LeaseLostException lost) {
            if (ofFormer != null) {
                ofFormer.unlock();
            }
            return Optional.empty();
        }
        leases.put(times.getName(), lease);
        return Optional.of(new HeldLock(lease, times, ofFormer));
    }

    private static Duration within(Duration time, Duration least) {
        return time.compareTo(least) < 0 ? least : time.compareTo(LockOptions.LONGEST) > 0 ? LockOptions.LONGEST : time;
    }

    private final class HeldLock extends AbstractSimpleLock {
        private final Lease lease;
        private final @Nullable SimpleLock ofFormer;

        HeldLock(Lease lease, LockConfiguration configuration, @Nullable SimpleLock ofFormer) {
            super(configuration);
            this.lease = lease;
            this.ofFormer = ofFormer;
        }

        @Override
        protected void doUnlock() {
            leases.remove(lockConfiguration.getName(), lease);
            try {
                if (ofFormer != null) {
                    ofFormer.unlock();
                }
            } finally {
                lease.closeAndWait();
            }
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration times) {
            Optional<SimpleLock> extended = ofFormer == null
                    ? hold(lease, times, null)
                    : ofFormer.extend(times.getLockAtMostFor(), times.getLockAtLeastFor())
                            .flatMap(its -> hold(lease, times, its));
            if (extended.isEmpty()) {
                // ShedLock does not allow unlocking after a failed extension
                leases.remove(times.getName(), lease);
                lease.closeAndWait();
            }
            return extended;
        }
    }
}
