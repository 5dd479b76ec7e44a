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
        OperationCall<?> before = current.get();
        current.set(call);
        return before;
    }

    /** Enlists an operation whose body is about to run in the calling thread's transaction, if there is one. */
    void joinTransaction(OperationCall<?> call, Consumer<Boolean> ended) {
        Runnable forget = call.surrounding.transactions().join(committed -> {
            Object unused = leaveTransaction(call);
            ended.accept(committed);
        });
        if (forget == null) {
            return;
        }
        Caller known = callers.get();
        Caller caller = known == null ? new Caller() : known;
        callers.set(caller);
        steps.locked(() -> {
            call.forgetTransaction = forget;
            call.caller = caller;
            call.begun().joinTransaction(call.lease != null);
            caller.enters(call);
            String key = call.operation.key();
            if (call.key == null && key != null && call.operation.isAsync()) {
                // An asynchronous operation may still be running after the transaction has released the key
                steps.lifecycle.turns.book.queue.want(key, call.root);
            }
            return caller;
        });
    }

    /** Unregisters a finished operation, which no longer needs to be notified when its transaction completes. */
    void forgetTransaction(OperationCall<?> call) {
        Runnable forget = call.forgetTransaction == null ? null : leaveTransaction(call);
        if (forget != null) {
            forget.run();
        }
    }

    private @Nullable Runnable leaveTransaction(OperationCall<?> call) {
        Runnable forget = steps.locked(() -> {
            Runnable taken = call.forgetTransaction;
            if (call.caller != null) {
                call.caller.leaves(call);
            }
            call.forgetTransaction = null;
            call.caller = null;
            return taken;
        });
        Caller mine = callers.get();
        if (mine != null && steps.locked(() -> mine.open == 0)) {
            callers.remove();
        }
        return forget;
    }

    /**
     * Records the operation that the calling thread is waiting for. Returns whether other threads may be waiting for
     * this thread's transactions.
     */
    boolean awaits(Turn turn) {
        Caller caller = callers.get();
        if (caller != null) {
            steps.locked(() -> caller.awaits = turn);
        }
        return caller != null;
    }

    /**
     * Returns the operation whose turn the calling thread can lend while it waits for the target, or null if there is
     * none.
     */
    @Nullable
    OperationCall<?> waitsWithin(OperationCall<?> target) {
        OperationCall<?> within = current.get();
        Caller caller = callers.get();
        if (within != null || caller == null) {
            return within;
        }
        boolean unused = awaits(target);
        // The target may need a key that this thread holds until its transaction completes
        return steps.locked(() -> {
            if (target.caller == caller && target.begun().awaitsTransaction()) {
                throw new OperationDeadlockException(List.of(target.id, target.id));
            }
            Turn holder = target.key == null ? null : steps.lifecycle.turns.book.queue.holder(target.key);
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
        steps.awaitUninterruptibly(() -> !caller.isAtWork(key, within));
        return steps.locked(() -> caller.has(key)) ? null : key;
    }
}
