package io.coordination.operation;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.LockSets;
import io.coordination.lock.internal.FenceableLease;
import io.coordination.lock.internal.Hold;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.Leases;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The lease of an operation, which is acquired before its body and held through its rollback. */
final class CallLease {

    /** Whether the journal lists the lock for a durable step. Its next holder would then undo the open saga. */
    volatile boolean isInJournal;

    private final Operation<?> operation;
    private final OperationOptions options;
    private final LockSet lockSet;
    private final @Nullable DistributedLockManager manager;
    private volatile @Nullable Lease heldLease;

    CallLease(
            Operation<?> operation,
            OperationOptions options,
            LockSet lockSet,
            @Nullable DistributedLockManager manager) {
        this.operation = operation;
        this.options = options;
        this.lockSet = lockSet;
        this.manager = manager;
    }

    @Nullable
    Lease heldLease() {
        return heldLease;
    }

    /** Gives up the lease, and returns it to the caller to close. */
    Stream<Lease> take() {
        Lease current = heldLease;
        heldLease = null;
        return Stream.ofNullable(current);
    }

    /** Acquires the lease for the body, unless an earlier attempt already did. */
    Lease acquireForBody(LeaseOwner owner, Consumer<Throwable> onLost) throws InterruptedException {
        Lease current = heldLease;
        if (current != null) {
            current.ensureHeld();
            return current;
        }
        Lease acquired = acquire(lockSet, owner);
        heldLease = acquired;
        acquired.onLost(loss -> onLost.accept(Objects.requireNonNull(Leases.addLoss(acquired, null))));
        return acquired;
    }

    /**
     * Returns a handle for one rollback, which the caller must close. Waits for other work that has entered a lease while
     * it was kept, and acquires a new lease if it was lost or released by the body.
     *
     * @param running the operation that runs the rollback
     * @param spare the leases of its steps that are undone
     * @param maxWait the maximum wait for a new lease; null for the rollback timeout
     */
    Lease acquireForRollback(OperationTask running, List<CallLease> spare, @Nullable Duration maxWait)
            throws InterruptedException {
        Lease current = heldLease;
        if (current != null && isHeld(current)) {
            return current.byResource().values().stream()
                            .allMatch(each -> each instanceof FenceableLease known && known.isRetained())
                    ? acquire(
                            lockSet.withOptions(lock -> lock.withWaitAtMost(options.rollbackTimeout())),
                            running.leaseOwner)
                    : Leases.assign(current.reenter(), running.leaseOwner, Hold.Kind.BOUND);
        }
        // The locks before the first lost one are kept, and entered again
        Stream.ofNullable(current)
                .flatMap(group -> group.byResource().values().stream())
                .dropWhile(CallLease::isHeld)
                .forEach(LockSets::closeAndEndMinimumHold);
        // Rollbacks run against the order of their locks, and must not hold later ones while they wait
        if (!spare.isEmpty() && !spare.getLast().holds(lockSet)) {
            spare.stream().flatMap(CallLease::take).forEach(LockSets::closeAndEndMinimumHold);
            spare.clear();
        }
        Duration limit = maxWait == null ? options.rollbackTimeout() : maxWait;
        Lease acquired = acquire(lockSet.withOptions(lock -> limitWait(lock, limit)), running.leaseOwner);
        take().forEach(Lease::close);
        heldLease = acquired;
        Lease forRollback = Leases.assign(acquired.reenter(), running.leaseOwner, Hold.Kind.BOUND);
        Leases.assign(acquired, running.outermostOperation().leaseOwner, Hold.Kind.KEPT);
        return forRollback;
    }

    private boolean holds(LockSet locks) {
        Lease current = heldLease;
        return current != null && isHeld(current) && lockSet.resources().equals(locks.resources());
    }

    private static boolean isHeld(Lease lease) {
        return !lease.remaining().isZero();
    }

    private static LockOptions limitWait(LockOptions lock, Duration maxWait) {
        Duration configured = lock.waitAtMost();
        return configured != null && configured.compareTo(maxWait) < 0 ? lock : lock.withWaitAtMost(maxWait);
    }

    private Lease acquire(LockSet locks, LeaseOwner owner) throws InterruptedException {
        if (manager == null) {
            throw new IllegalStateException("The operation " + operation.name() + " needs the lock " + lockSet
                    + ", but its executor has no lock manager. Set one with OperationExecutorBuilder.locks.");
        }
        return Leases.assign(LockSets.acquire(manager, locks), owner, Hold.Kind.BOUND);
    }
}
