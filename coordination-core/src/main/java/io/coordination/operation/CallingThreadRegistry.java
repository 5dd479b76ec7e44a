package io.coordination.operation;

import io.coordination.Transactions;
import io.coordination.lock.Lease;
import io.coordination.lock.internal.FenceableLease;
import io.coordination.lock.internal.FenceableLease.Access;
import io.coordination.lock.internal.FenceableLease.Sharing;
import io.coordination.operation.ResultFuture.Milestone;
import io.coordination.operation.internal.OperationTransactions;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks, for each thread, which operation it is running and which operations participate in its transactions. */
final class CallingThreadRegistry {

    final StepLock stepLock;
    private final ThreadLocal<@Nullable OperationCall<?>> current = new ThreadLocal<>();

    /** Its operations keep a caller alive. The last one may end on another thread, which cannot remove the entry. */
    private final ThreadLocal<@Nullable WeakReference<TransactionalCaller>> callers = new ThreadLocal<>();

    CallingThreadRegistry(StepLock stepLock) {
        this.stepLock = stepLock;
    }

    /** Returns the innermost operation running on the calling thread, or null if there is none. */
    @Nullable
    OperationCall<?> current() {
        return current.get();
    }

    @Nullable
    OperationCall<?> enter(@Nullable OperationCall<?> call) {
        OperationCall<?> previous = current.get();
        current.set(call);
        return previous;
    }

    private @Nullable TransactionalCaller findCaller() {
        WeakReference<TransactionalCaller> caller = callers.get();
        return caller == null ? null : caller.get();
    }

    /**
     * Enlists an operation whose body is about to run in the calling thread's transaction, if there is one. Outside of
     * it, the operation still shares the keys of the thread's suspended or ended transactions.
     */
    void joinTransaction(OperationCall<?> call, Runnable onSavepointRollback, Consumer<Boolean> onCompletion) {
        Consumer<Boolean> onEnd = committed -> {
            leaveTransaction(call);
            onCompletion.accept(committed);
        };
        Transactions transactions = call.surrounding.transactions();
        Runnable unregister = transactions instanceof OperationTransactions withSavepoints
                ? withSavepoints.join(onSavepointRollback, onEnd)
                : transactions.join(onEnd);
        TransactionalCaller existing = findCaller();
        if (unregister == null && existing == null) {
            return;
        }
        TransactionalCaller caller = existing == null ? new TransactionalCaller() : existing;
        callers.set(new WeakReference<>(caller));
        stepLock.runLocked(() -> {
            call.unregisterTransaction = unregister;
            call.caller = caller;
            call.requireRun().isInTransaction = unregister != null;
            caller.enter(call);
            String key = call.operation.key();
            if (call.key == null && key != null && call.operation.isAsync()) {
                // An asynchronous operation may still be running after the transaction has released the key
                stepLock.queue().addWaiter(key, call.root);
            }
            return caller;
        });
    }

    /** Unregisters a finished operation, unless others may depend on it and so must learn of a rollback. */
    void unregisterFromTransaction(OperationCall<?> call) {
        Runnable unregister = call.caller == null ? null : leaveTransaction(call);
        if (unregister != null && call.operation.id() == null) {
            unregister.run();
        }
    }

    private @Nullable Runnable leaveTransaction(OperationCall<?> call) {
        Runnable unregister = stepLock.runLocked(() -> {
            Runnable registered = call.unregisterTransaction;
            if (call.caller != null) {
                call.caller.leave(call);
            }
            call.unregisterTransaction = null;
            call.caller = null;
            return registered;
        });
        TransactionalCaller threadCaller = findCaller();
        if (threadCaller != null && stepLock.runLocked(() -> threadCaller.openOperations == 0)) {
            callers.remove();
        }
        return unregister;
    }

    /**
     * Records the operation that the calling thread is waiting for. Returns whether other threads may be waiting for
     * this thread's transactions.
     */
    boolean recordWait(OperationTask task) {
        TransactionalCaller caller = findCaller();
        if (caller != null) {
            stepLock.runLocked(() -> caller.awaitedOperation = task);
        }
        return caller != null;
    }

    /**
     * Returns the operation whose execution slot the calling thread can lend to the target while it waits for the
     * target, or null if there is none.
     */
    @Nullable
    OperationCall<?> findLender(OperationCall<?> target, Milestone milestone) {
        OperationCall<?> enclosing = current.get();
        TransactionalCaller caller = findCaller();
        if (enclosing != null || caller == null) {
            return enclosing;
        }
        recordWait(target);
        // The target may need a key that this thread holds until its transaction completes
        return stepLock.runLocked(() -> {
            if (target.caller == caller && target.awaitsTransaction && !target.hasReached(milestone)) {
                throw new OperationDeadlockException(List.of(target.id, target.id));
            }
            OperationTask holder = target.key == null ? null : stepLock.queue().holder(target.key);
            return holder != null && holder != target && holder.caller == caller ? (OperationCall<?>) holder : null;
        });
    }

    /**
     * Returns the key that an operation on the calling thread must acquire, or null if it needs none or the thread
     * already holds it.
     */
    @Nullable
    String awaitRequiredKey(@Nullable String key) {
        TransactionalCaller caller = findCaller();
        if (key == null || caller == null) {
            return key;
        }
        OperationTask enclosing = current.get();
        // Operations with the same key never overlap, and the body of an asynchronous one may still be running
        stepLock.awaitUninterruptibly(() -> !caller.isRunning(key, enclosing));
        boolean isHeld = stepLock.runLocked(() -> {
            OperationTask holder = stepLock.queue().holder(key);
            return caller.isHoldingKey(key) || holder != null && holder.awaitsTransaction && holder.caller == caller;
        });
        return isHeld ? null : key;
    }

    /** Lets the rest of the call's saga or transaction enter the lease. */
    void shareLease(OperationTask call, Lease lease) {
        Sharing sharing = isBlocking -> stepLock.runLocked(() -> accessOfCallingThread(call, isBlocking));
        FenceableLease.forEach(lease, handle -> handle.share(sharing));
    }

    /** A request that does not block can wait for the end of the saga, unless the saga itself is reactive. */
    private Access accessOfCallingThread(OperationTask call, boolean isBlocking) {
        OperationTask keeper = call;
        while (keeper.report != null && keeper.outer != null) {
            keeper = keeper.outer;
        }
        OperationTask running = current.get();
        if (running != null && running.isWithin(keeper)) {
            return isBlocking || keeper != call && running.operation.hasNonBlockingCaller() ? Access.NOW : Access.NEVER;
        }
        if (keeper.caller != null && keeper.caller == findCaller()) {
            return isBlocking && keeper.awaitsTransaction ? Access.NOW : Access.LATER;
        }
        return running != null && running.isWithin(keeper.outermostOperation()) ? Access.LATER : Access.NEVER;
    }
}
