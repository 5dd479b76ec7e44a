package io.coordination.lock;

import io.coordination.test.FaultyStore;
import io.coordination.test.FaultyStore.Fault;
import io.coordination.test.VirtualTime;
import java.time.Duration;

/**
 * A fixture for minimum hold tests: two instances on one store, in virtual time. The first instance's connection to the
 * store can fail.
 */
class MinimumHoldFixture {

    static final Resource JOB = Resource.named("job");
    static final Resource REPORT = Resource.named("report");
    static final Duration LEASE = Duration.ofSeconds(30);
    static final Duration MINIMUM_HOLD = Duration.ofHours(1);
    static final LockOptions NO_WAIT = LockOptions.defaults().withLease(LEASE).withWaitAtMost(Duration.ZERO);
    static final LockOptions WITH_MINIMUM_HOLD = NO_WAIT.withMinimumHold(MINIMUM_HOLD);
    static final LockOptions LONG_WAIT = NO_WAIT.withWaitAtMost(Duration.ofDays(1));

    final VirtualTime time = new VirtualTime();
    final LocalLeaseStore store = new LocalLeaseStore(time);
    final FaultyStore faultyStore = new FaultyStore(store);
    final DistributedLockManager local = builder("here", faultyStore).build();
    final DistributedLockManager remote = builder("there", store).build();

    final LockManagerBuilder builder(String nodeId, LeaseStore leaseStore) {
        return new LockManagerBuilder()
                .nodeId(nodeId)
                .store(leaseStore)
                .wakeUps(store)
                .timeSource(time)
                .scheduler(time)
                .executor(Runnable::run);
    }

    final Lease acquire(LockOptions options) {
        return local.acquireAsync(JOB, options).join();
    }

    final void setConnectionFault(Fault fault) {
        faultyStore.onAcquire(fault);
        faultyStore.onRenew(fault);
        faultyStore.onRelease(fault);
    }

    /** Disconnects the first instance, and lets its ordinary leases expire. */
    final void crash() {
        setConnectionFault(Fault.SILENT);
        time.advance(LEASE.plusSeconds(1));
    }

    final boolean isFree() {
        return isFree(remote, JOB, NO_WAIT);
    }

    static boolean isFree(DistributedLockManager locks, Resource resource, LockOptions options) {
        return locks.acquireAsync(resource, options)
                .thenApply(Lease::closeAndWait)
                .exceptionally(refused -> false)
                .join();
    }
}
