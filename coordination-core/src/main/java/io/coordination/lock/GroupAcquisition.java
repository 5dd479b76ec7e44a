package io.coordination.lock;

import io.coordination.lock.internal.Leases;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the progress of one call through its {@link LockSet}: the leases acquired so far, and the remaining time. Used
 * by one thread at a time.
 */
final class GroupAcquisition {
    private final LockSet locks;
    private final Set<Resource> reentered;
    private final TimeSource time;
    private final Runnable onLoss;
    private final long startedAt;
    private final long waitNanos;
    private final boolean interruptsWhenLost;
    private final Map<Resource, Lease> acquired = new LinkedHashMap<>();
    private final List<Runnable> lossListenerRemovals = new ArrayList<>();

    /** The maximum wait of the most recent request. */
    private long remainingNanos;

    /**
     * Creates the tracker.
     *
     * @param reentered the resources whose leases are shared with other work
     * @param onLoss runs on the manager's executor if a lease is lost before the call has acquired all of them
     */
    GroupAcquisition(LockSet locks, Set<Resource> reentered, TimeSource time, Runnable onLoss) {
        this.locks = locks;
        this.reentered = reentered;
        this.time = time;
        this.onLoss = onLoss;
        this.startedAt = time.nanos();
        this.waitNanos = locks.waitAtMost().toNanos();
        this.interruptsWhenLost = locks.shouldInterruptOnLoss();
        this.remainingNanos = waitNanos;
    }

    boolean isComplete() {
        return acquired.size() == locks.resources().size();
    }

    Resource nextResource() {
        return locks.resources().get(acquired.size());
    }

    /** Returns the options for the next resource, with the time until the deadline as the maximum wait. */
    LockOptions nextOptions() {
        if (waitNanos > 0 && !acquired.isEmpty()) {
            // Never zero, because a single attempt waits for the store's response even past the deadline
            remainingNanos = Math.max(1, waitNanos - (time.nanos() - startedAt));
        }
        LockOptions options = locks.options().get(acquired.size()).withWaitAtMost(Duration.ofNanos(remainingNanos));
        return interruptsWhenLost ? options.withOnLost(OnLost.INTERRUPT) : options;
    }

    /** Adds the lease of the next resource. */
    void add(Lease lease) {
        acquired.put(nextResource(), lease);
        if (!isComplete()) {
            watchForLoss(lease);
        }
    }

    private void watchForLoss(Lease lease) {
        if (lease instanceof LeaseHandle handle) {
            // The listener must be removable, because a grant accepts a limited number of listeners and may be
            // re-entered in a loop
            LossListeners listeners = handle.grant().lossListeners;
            Consumer<LeaseLoss> listener = leaseLoss -> lease.onLost(ignored -> onLoss.run());
            listeners.add(listener);
            lossListenerRemovals.add(() -> listeners.remove(listener));
        } else {
            lease.onLost(leaseLoss -> onLoss.run());
        }
    }

    /** Returns all leases combined into one. Throws {@link LeaseLostException} if one of them has already been lost. */
    Lease finish() {
        LeaseGroup group = new LeaseGroup(acquired);
        Leases.throwIfLost(group);
        lossListenerRemovals.forEach(Runnable::run);
        return group;
    }

    /**
     * Closes the leases without their minimum hold, because no work was done under them. The returned lease can be used
     * only to await the releases.
     */
    Lease releaseAll() {
        lossListenerRemovals.forEach(Runnable::run);
        for (int i = acquired.size() - 1; i >= 0; i--) {
            Resource resource = locks.resources().get(i);
            if (acquired.get(resource) instanceof LeaseHandle handle && !reentered.contains(resource)) {
                handle.closeUnused();
            }
        }
        LeaseGroup group = new LeaseGroup(acquired);
        group.close();
        return group;
    }

    /** Returns the loss that ended the wait, or null if no lease was lost. */
    @Nullable
    LeaseLostException leaseLoss() {
        return acquired.isEmpty() ? null : (LeaseLostException) Leases.addLoss(new LeaseGroup(acquired), null);
    }

    /**
     * Returns the exception for the caller. If earlier locks used up most of the wait, a store timeout is reported as a
     * busy lock. Otherwise the caller might proceed without its locks even though the store works.
     */
    LockNotAcquiredException translateFailure(LockNotAcquiredException notAcquired) {
        if (isStoreFailure(notAcquired)
                && notAcquired.getCause() instanceof TimeoutException
                && remainingNanos < waitNanos / 2) {
            String explanation = "The preceding locks in the same call (" + acquired.size() + " of "
                    + locks.resources().size()
                    + ") took most of that time. Raise wait-at-most, or lock fewer resources in one call.";
            return LockNotAcquiredException.busy(
                    notAcquired.resource(), Duration.ofNanos(time.nanos() - startedAt), explanation);
        }
        return notAcquired;
    }

    /**
     * Whether the store was unavailable. In that case the caller does not wait for the releases, which would only delay
     * the exception.
     */
    static boolean isStoreFailure(Throwable failure) {
        return failure instanceof LockNotAcquiredException notAcquired
                && notAcquired.reason() == LockNotAcquiredException.Reason.STORE_UNAVAILABLE;
    }
}
