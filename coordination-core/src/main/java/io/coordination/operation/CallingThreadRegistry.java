package io.coordination.operation;

import io.coordination.Transactions;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.operation.internal.OperationTransactions;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks, for each thread, which operation it is running and which operations participate in its transactions. */
final class CallingThreadRegistry {

    final StepLock stepLock;
    private final ThreadLocal<@Nullable OperationCall<?>> current = new ThreadLocal<>();

    CallingThreadRegistry(StepLock stepLock) {
        this.stepLock = stepLock;
    }

    /** Returns the innermost operation running on the calling thread, or null if there is none. */
    @Nullable
    OperationCall<?> current() {
        return current.get();
    }

    /** Makes the operation the current one. Returns the action that restores the previous one. */
    Runnable enter(OperationCall<?> call) {
        OperationCall<?> previous = current.get();
        Runnable leaveOwner = call.leaseOwner.enter();
        current.set(call);
        return () -> {
            current.set(previous);
            leaveOwner.run();
        };
    }

    /**
     * Enlists an operation whose body is about to run in the calling thread's transaction, if there is one.
     */
    void joinTransaction(OperationCall<?> call, Runnable onSavepointRollback, Consumer<Boolean> onCompletion) {
        Consumer<Boolean> onEnd = committed -> {
            // The rest of the thread's work must not enter a lease before its rollback
            Runnable announce =
                    stepLock.runLocked(() -> call.awaitsTransaction ? call.keepLeasesFor(call.leaseOwner) : () -> {});
            leaveTransaction(call);
            announce.run();
            onCompletion.accept(committed);
        };
        Transactions transactions = call.surrounding.transactions();
        Runnable unregister = transactions instanceof OperationTransactions withSavepoints
                ? withSavepoints.join(onSavepointRollback, onEnd)
                : transactions.join(onEnd);
        if (unregister != null) {
            LeaseOwner thread = LeaseOwner.ofThread();
            thread.countOperations(1);
            stepLock.runLocked(() -> {
                call.unregisterTransaction = unregister;
                call.transactionThread = thread;
                return call.requireRun().isInTransaction = true;
            });
        }
    }

    /** Unregisters a finished operation, unless others may depend on it and so must learn of a rollback. */
    void unregisterFromTransaction(OperationCall<?> call) {
        Runnable unregister = call.transactionThread == null ? null : leaveTransaction(call);
        if (unregister != null && call.operation.id() == null) {
            unregister.run();
        }
    }

    private @Nullable Runnable leaveTransaction(OperationCall<?> call) {
        return stepLock.runLocked(() -> {
            Runnable registered = call.unregisterTransaction;
            if (call.transactionThread != null) {
                call.transactionThread.countOperations(-1);
            }
            call.unregisterTransaction = null;
            call.transactionThread = null;
            return registered;
        });
    }

    /** Whether other threads may be waiting for a key or a lock of the calling thread. */
    boolean mayBeAwaited() {
        return LeaseOwner.ofThread().mayHoldLease()
                || !LeaseOwner.enteredByThread().isEmpty();
    }

    /**
     * Returns the operation whose execution slot the calling thread can lend to the target while it waits for the
     * target, or null if there is none.
     */
    @Nullable
    OperationCall<?> findLender(OperationCall<?> target) {
        OperationCall<?> enclosing = current.get();
        LeaseOwner thread = LeaseOwner.ofThread();
        if (enclosing != null || !thread.mayHoldLease()) {
            return enclosing;
        }
        // The target may need a key that this thread holds until its transaction completes
        return stepLock.runLocked(() -> {
            OperationTask holder = stepLock.queue().findBlocker(target.key, null, null);
            return holder != target && stepLock.queue().findBlocker(target.key, null, thread) == null
                    ? (OperationCall<?>) holder
                    : null;
        });
    }
}
