package io.coordination.lock;

import io.coordination.Internal;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Acquires the locks of annotated methods and operations. A single plain lock goes through {@code acquire} or
 * {@code acquireAsync}, because an application's aspects and mocks may cover only those methods.
 *
 * @hidden
 */
@Internal
public final class LockSets {

    /** A request may reach the store before the release that ends a hold, and must then wait for that release. */
    private static final Duration RELEASE_WAIT = Duration.ofSeconds(2);

    private LockSets() {}

    /** Returns the locks with their configured values for the options that were not set. */
    public static LockSet configure(DistributedLockManager manager, LockSet locks) {
        return locks.mapOptions((resource, options) -> options.orElse(manager.optionsFor(resource)));
    }

    /** Equivalent to {@link DistributedLockManager#acquireAll(LockSet)}. */
    public static Lease acquire(DistributedLockManager manager, LockSet locks) throws InterruptedException {
        return locks.isPlainLock()
                ? manager.acquire(locks.resources().get(0), locks.options().get(0))
                : manager.acquireAll(locks);
    }

    /** Equivalent to {@link DistributedLockManager#acquireAllAsync(LockSet, Map)}. */
    public static CompletableFuture<Lease> acquireAsync(
            DistributedLockManager manager, LockSet locks, Map<Resource, Lease> held) {
        return locks.isPlainLock() && !held.containsKey(locks.resources().get(0))
                ? manager.acquireAsync(locks.resources().get(0), locks.options().get(0))
                : manager.acquireAllAsync(locks, held);
    }

    /**
     * Closes a lease without waiting for its minimum hold times, so that the caller can acquire the same locks again.
     */
    public static void closeAndEndMinimumHold(Lease lease) {
        LeaseHandle.forEach(lease, LeaseHandle::closeAndEndMinimumHold);
        lease.close();
    }

    /**
     * Ends minimum holds of a released lease, so that its holder can acquire the same locks again.
     *
     * @return the locks, each with what remained of its hold
     */
    public static LockSet takeOverMinimumHolds(Lease released, LockSet locks, Predicate<Resource> filter) {
        Map<Resource, Duration> remainders = new HashMap<>();
        released.byResource().forEach((resource, lease) -> {
            Duration remaining = filter.test(resource) ? endMinimumHold(lease) : Duration.ZERO;
            if (!remaining.isZero()) {
                remainders.put(resource, remaining);
            }
        });
        return remainders.isEmpty()
                ? locks
                : locks.mapOptions((resource, options) -> options.withWaitAtMost(RELEASE_WAIT)
                        .withMinimumHold(remainders.getOrDefault(resource, options.minimumHold())));
    }

    /** Ends the minimum hold of a released lease on one resource, and returns how much of it remained. */
    public static Duration endMinimumHold(Lease released) {
        return released instanceof LeaseHandle handle ? handle.endMinimumHold() : Duration.ZERO;
    }
}
