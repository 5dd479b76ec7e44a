package io.coordination.journal;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.Leases;
import io.coordination.operation.InterceptedCall;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * The locks of a running {@linkplain Attempt attempt}: the locks of its operations, and the innermost lock enclosing
 * each operation. All of them stay held until the attempt ends, because the next holder undoes any open attempt. The
 * executor retains the operations' own locks. Thread-safe.
 */
final class AttemptLocks {

    private final DistributedLockManager manager;
    private final DefinitionRegistry definitions;

    /** Leader leases are excluded: they are held too long to wait for, and a new leader must not wait for a rollback. */
    private final Predicate<Resource> isLeaderLock;

    private final List<Lease> retainedLeases = new CopyOnWriteArrayList<>();

    AttemptLocks(JournalContext context, DefinitionRegistry definitions) {
        this.definitions = definitions;
        this.manager = context.locks().get();
        this.isLeaderLock = context.isLeaderLock();
    }

    /** Returns the locks of a step that is about to begin on the calling thread. */
    List<Resource> collectLocks(InterceptedCall step) {
        Set<Resource> locks = new LinkedHashSet<>();
        step.lease()
                .ifPresent(stepLease -> stepLease.byResource().values().forEach(held -> locks.add(held.resource())));
        for (Lease enclosing :
                manager.current().map(lease -> lease.byResource().values()).orElse(List.of())) {
            Resource lock = enclosing.resource();
            if (enclosing.state() != LeaseState.RELEASED
                    && !isLeaderLock.test(lock)
                    && locks.add(lock)
                    && retainedLeases.stream()
                            .noneMatch(lease -> lease.resource().equals(lock))) {
                Lease retained = enclosing.reenter();
                retainedLeases.add(retained);
                step.shareLease(retained);
            }
        }
        definitions.addLockNames(locks.stream().map(Resource::name).toList());
        return List.copyOf(locks);
    }

    /** Runs a rollback under the retained locks. May be called on any thread. */
    void runWithLocks(Callable<?> rollback) throws Exception {
        RollbackRunner.runWithLeases(findLeasesForRollback(), rollback);
    }

    /** Whether a rollback on the calling thread would lack the lock of a caller, which it cannot take again. */
    boolean isEnclosingLockLost() {
        return findLeasesForRollback().stream().anyMatch(lease -> lease.state() == LeaseState.LOST);
    }

    private List<Lease> findLeasesForRollback() {
        // The rollback has its own lease on these, which replaces a retained one that is lost
        Set<Resource> own = manager.current()
                .filter(lease -> lease.state() != LeaseState.LOST)
                .map(lease -> lease.byResource().keySet())
                .orElse(Set.of());
        return retainedLeases.stream()
                .filter(lease -> lease.state() != LeaseState.LOST || !own.contains(lease.resource()))
                .toList();
    }

    void release() {
        Leases.closeAndWait(retainedLeases);
    }
}
