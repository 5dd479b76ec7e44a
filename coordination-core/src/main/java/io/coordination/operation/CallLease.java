package io.coordination.operation;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockSet;
import io.coordination.lock.LockSets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The lease of an operation, which is acquired before its body and held through its rollback. */
final class CallLease {

    private final Operation<?> operation;
    private final OperationOptions options;
    private final LockSet lock;
    private final @Nullable DistributedLockManager manager;
    private volatile @Nullable Lease held;

    CallLease(
            Operation<?> operation, OperationOptions options, LockSet lock, @Nullable DistributedLockManager manager) {
        this.operation = operation;
        this.options = options;
        this.lock = lock;
        this.manager = manager;
    }

    @Nullable
    Lease held() {
        return held;
    }

    /** Acquires the lease for the body, unless an earlier attempt already did. */
    Lease forBody(Consumer<LeaseLostException> onLost) throws InterruptedException {
        Lease mine = held;
        if (mine != null) {
            mine.ensureHeld();
            return mine;
        }
        Lease taken = acquire(lock);
        taken.onLost(loss -> onLost.accept(exceptionOf(taken)));
        return taken;
    }

    /** Returns the lease if it is still held, or acquires a new one if it was lost or released by the body. */
    Lease forRollback() throws InterruptedException {
        Lease mine = held;
        if (mine != null && mine.state() != LeaseState.LOST && mine.state() != LeaseState.RELEASED) {
            return mine;
        }
        if (mine != null) {
            // Otherwise the lease's own minimum hold would block the rollback
            LockSets.closeWithoutHold(mine);
            held = null;
        }
        return acquire(lock.withOptions(this::withinRollbackTimeout));
    }

    private LockOptions withinRollbackTimeout(LockOptions given) {
        Duration longest = options.rollbackTimeout();
        Duration wait = given.waitAtMost();
        return wait != null && wait.compareTo(longest) < 0 ? given : given.withWaitAtMost(longest);
    }

    private Lease acquire(LockSet wanted) throws InterruptedException {
        if (manager == null) {
            throw new IllegalStateException("The operation " + operation.name() + " needs the lock " + lock + ", but its executor has no lock manager. Set one with OperationExecutorBuilder.locks.");
        }
        Lease taken = LockSets.acquire(manager, wanted);
        held = taken;
        return taken;
    }

    @Nullable
    LeaseLostException loss() {
        Lease mine = held;
        return mine == null || mine.state() != LeaseState.LOST ? null : exceptionOf(mine);
    }

    /** Releases all leases before waiting for the first, so that the releases share one store call. */
    static void closeAndWait(List<CallLease> leases) {
        List<Lease> closed =
                leases.stream().map(CallLease::close).filter(Objects::nonNull).toList();
        for (Lease lease : closed) {
            if (!lease.closeAndWait()) {
                return;
            }
        }
    }

    /** Releases and returns the lease that was held, or returns null if there was none. */
    private @Nullable Lease close() {
        Lease mine = held;
        if (mine != null) {
            mine.close();
            held = null;
        }
        return mine;
    }

    private static LeaseLostException exceptionOf(Lease lost) {
        try {
            lost.ensureHeld();
        } catch (LeaseLostException e) {
            return e;
        }
        throw new IllegalStateException("The lease on " + lost.resource() + " was reported as lost, but is still held.");
    }
}
