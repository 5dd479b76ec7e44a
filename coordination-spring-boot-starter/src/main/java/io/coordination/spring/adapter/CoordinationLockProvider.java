package io.coordination.spring.adapter;

import io.coordination.job.JobCallResult.NotRun;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSets;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.job.LockOnlyWarning;
import io.coordination.spring.job.ScheduledCall;
import io.coordination.spring.job.ScheduledCalls;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;

/**
 * A ShedLock {@code LockProvider} that maps each lock to a lease of the same name. {@code lockAtLeastFor} becomes the
 * minimum hold and {@code lockAtMostFor} the maximum hold. Thread-safe.
 */
public class CoordinationLockProvider implements ExtensibleLockProvider, BeanFactoryAware {
    private final Supplier<DistributedLockManager> locks;
    private final @Nullable LockProvider previous;
    private final Map<String, Lease> leases = new ConcurrentHashMap<>();

    private final LockOnlyWarning lockOnlyWarning = new LockOnlyWarning();
    private volatile @Nullable ScheduledCalls scheduledCalls;
    private volatile @Nullable BeanFactory beans;

    /**
     * Set while the previous provider is being called. That provider may decorate another wrapped bean, which must not
     * acquire the same lease again.
     */
    private static final ThreadLocal<Boolean> IN_PREVIOUS_PROVIDER = new ThreadLocal<>();

    /** Creates a provider backed by the given lock manager. */
    public CoordinationLockProvider(DistributedLockManager locks) {
        this(() -> locks, null);
    }

    private CoordinationLockProvider(Supplier<DistributedLockManager> locks, @Nullable LockProvider previous) {
        this.locks = locks;
        this.previous = previous;
    }

    /**
     * Wraps a third-party provider so that both its lock and a lease are acquired. Any other bean is returned
     * unchanged.
     */
    static Object wrapIfNecessary(Object bean, Supplier<DistributedLockManager> locks) {
        return bean instanceof LockProvider previous && !(bean instanceof CoordinationLockProvider)
                ? new CoordinationLockProvider(locks, previous)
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
        if (previous != null && IN_PREVIOUS_PROVIDER.get() != null) {
            return previous.lock(configuration);
        }
        ScheduledCalls calls = scheduledCalls;
        ScheduledCall call = calls == null ? null : calls.enter(configuration.getName());
        if (call != null) {
            return ShedLockTick.lock(call, configuration, () -> acquireForAttempt(call, configuration));
        }
        lockOnlyWarning.check(
                configuration.getName(),
                configuration.getLockAtLeastFor(),
                beans,
                "A job needs a @Scheduled method with a fixed lock name, ShedLock's mode PROXY_METHOD, and this adapter as"
                        + " the LockProvider bean, without a wrapper. Otherwise schedule the task with JobScheduler.");
        return acquire(configuration, () -> {});
    }

    @Override
    public void setBeanFactory(BeanFactory beanFactory) {
        beans = beanFactory;
    }

    /** Makes scheduled methods claim their tick (the scheduled execution time) before they acquire a lock. */
    void enableTickClaims(ScheduledCalls calls) {
        scheduledCalls = calls;
    }

    /** A retry takes over the minimum hold of the earlier attempt. It is never skipped, as that would look like a success. */
    private Optional<SimpleLock> acquireForAttempt(ScheduledCall call, LockConfiguration configuration) {
        Lease earlier = call.lastLease();
        Optional<SimpleLock> lock = acquire(
                earlier == null ? configuration : takeOverHold(earlier, configuration),
                () -> call.skip(NotRun.PREVIOUS_PROVIDER_BUSY));
        if (lock.isPresent()) {
            call.rememberLease(((HeldLock) lock.get()).lease);
        } else if (earlier != null) {
            throw new IllegalStateException(
                    "The job \"" + configuration.getName() + "\" has failed, and its retry found the lock busy."
                            + " To keep the lock between attempts, retry within the method.");
        }
        return lock;
    }

    private static LockConfiguration takeOverHold(Lease earlier, LockConfiguration configuration) {
        Duration remaining = LockSets.endMinimumHold(earlier);
        earlier.closeAndWait();
        return remaining.isZero() || remaining.compareTo(configuration.getLockAtLeastFor()) > 0
                ? configuration
                : new LockConfiguration(
                        ClockProvider.now(), configuration.getName(), configuration.getLockAtMostFor(), remaining);
    }

    private Optional<SimpleLock> acquire(LockConfiguration configuration, Runnable onPreviousBusy) {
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
            lock = previous == null
                    ? hold(lease, configuration, null)
                    : lockWithPrevious(previous, configuration, onPreviousBusy)
                            .flatMap(previousLock -> hold(lease, configuration, previousLock));
            return lock;
        } finally {
            if (lock.isEmpty()) {
                lease.closeAndWait();
            }
        }
    }

    private static Optional<SimpleLock> lockWithPrevious(
            LockProvider previous, LockConfiguration configuration, Runnable onBusy) {
        IN_PREVIOUS_PROVIDER.set(true);
        try {
            Optional<SimpleLock> lock = previous.lock(configuration);
            if (lock.isEmpty()) {
                onBusy.run();
            }
            return lock;
        } finally {
            IN_PREVIOUS_PROVIDER.remove();
        }
    }

    private Optional<SimpleLock> hold(Lease lease, LockConfiguration config, @Nullable SimpleLock previousLock) {
        // The previous provider may keep its lock alive beyond lockAtMostFor
        Duration atMost = previousLock == null ? config.getLockAtMostFor() : LockOptions.LONGEST;
        try {
            lease.holdFor(clamp(config.getLockAtLeastFor(), Duration.ZERO), clamp(atMost, Duration.ofNanos(1)));
        } catch (LeaseLostException lost) {
            if (previousLock != null) {
                previousLock.unlock();
            }
            return Optional.empty();
        }
        leases.put(config.getName(), lease);
        return Optional.of(new HeldLock(lease, config, previousLock));
    }

    private static Duration clamp(Duration duration, Duration minimum) {
        return duration.compareTo(minimum) < 0
                ? minimum
                : duration.compareTo(LockOptions.LONGEST) > 0 ? LockOptions.LONGEST : duration;
    }

    private final class HeldLock extends AbstractSimpleLock {
        private final Lease lease;
        private final @Nullable SimpleLock previousLock;

        HeldLock(Lease lease, LockConfiguration configuration, @Nullable SimpleLock previousLock) {
            super(configuration);
            this.lease = lease;
            this.previousLock = previousLock;
        }

        @Override
        protected void doUnlock() {
            leases.remove(lockConfiguration.getName(), lease);
            try {
                if (previousLock != null) {
                    previousLock.unlock();
                }
            } finally {
                lease.closeAndWait();
            }
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration config) {
            Optional<SimpleLock> extended = previousLock == null
                    ? hold(lease, config, null)
                    : previousLock
                            .extend(config.getLockAtMostFor(), config.getLockAtLeastFor())
                            .flatMap(previousLock -> hold(lease, config, previousLock));
            if (extended.isEmpty()) {
                // ShedLock does not allow unlocking after a failed extension
                leases.remove(config.getName(), lease);
                lease.closeAndWait();
            }
            return extended;
        }
    }
}
