package io.coordination.operation;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks, for each thread, which operation it is running and which operations participate in its transactions. */
final class CallingThreads {

    private final StepLock steps;
    private final ThreadLocal<@Nullable OperationCall<?>> current = new ThreadLocal<>();
    private final ThreadLocal<@Nullable Caller> callers = new ThreadLocal<>();

    CallingThreads(StepLock steps) {
        this.steps = steps;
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

    /** Enlists an operation whose body is about to run in the calling thread's transaction, if there is one. */
    void joinTransaction(OperationCall<?> call, Consumer<Boolean> onCompletion) {
        Runnable unregister = call.surrounding.transactions().join(committed -> {
            Object unused = leaveTransaction(call);
            onCompletion.accept(committed);
        });
        if (unregister == null) {
            return;
        }
        Caller existing = callers.get();
        Caller caller = existing == null ? new Caller() : existing;
        callers.set(caller);
        steps.locked(() -> {
            call.unregisterTransaction = unregister;
            call.caller = caller;
            call.requireRun().joinTransaction(call.lease != null);
            caller.enter(call);
            String key = call.operation.key();
            if (call.key == null && key != null && call.operation.isAsync()) {
                // An asynchronous operation may still be running after the transaction has released the key
                steps.lifecycle.turns.registry.queue.addWaiter(key, call.root);
            }
            return caller;
        });
    }

    /** Unregisters a finished operation, which no longer needs to be notified when its transaction completes. */
    void forgetTransaction(OperationCall<?> call) {
        Runnable unregister = call.unregisterTransaction == null ? null : leaveTransaction(call);
        if (unregister != null) {
            unregister.run();
        }
    }

    private @Nullable Runnable leaveTransaction(OperationCall<?> call) {
        Runnable unregister = steps.locked(() -> {
            Runnable registered = call.unregisterTransaction;
            if (call.caller != null) {
                call.caller.leave(call);
            }
            call.unregisterTransaction = null;
            call.caller = null;
            return registered;
        });
        Caller threadCaller = callers.get();
        if (threadCaller != null && steps.locked(() -> threadCaller.openOperations == 0)) {
            callers.remove();
        }
        return unregister;
    }

    /**
     * Records the operation that the calling thread is waiting for. Returns whether other threads may be waiting for
     * this thread's transactions.
     */
    boolean recordWait(Turn turn) {
        Caller caller = callers.get();
        if (caller != null) {
            steps.locked(() -> caller.awaits = turn);
        }
        return caller != null;
    }

    /**
     * Returns the operation whose execution slot the calling thread can lend to the target while it waits for the
     * target, or null if there is none.
     */
    @Nullable
    OperationCall<?> findLender(OperationCall<?> target) {
        OperationCall<?> within = current.get();
        Caller caller = callers.get();
        if (within != null || caller == null) {
            return within;
        }
        boolean unused = recordWait(target);
        // The target may need a key that this thread holds until its transaction completes
        return steps.locked(() -> {
            if (target.caller == caller && target.requireRun().awaitsTransaction()) {
                throw new OperationDeadlockException(List.of(target.id, target.id));
            }
            Turn holder = target.key == null ? null : steps.lifecycle.turns.registry.queue.holder(target.key);
            return holder != null && holder.caller == caller ? (OperationCall<?>) holder : null;
        });
    }

    /**
     * Returns the key that an operation on the calling thread must acquire, or null if it needs none or the thread
     * already holds it.
     */
    @Nullable
    String missingKey(@Nullable String key) {
        Caller caller = callers.get();
        if (key == null || caller == null) {
            return key;
        }
        Turn within = current.get();
        // Operations with the same key never overlap, and the body of an asynchronous one may still be running
        steps.awaitUninterruptibly(() -> !caller.isRunning(key, within));
        return steps.locked(() -> caller.holdsKey(key)) ? null : key;
    }
}
