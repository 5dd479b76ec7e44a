package io.coordination.durable;

import io.coordination.Transactions;
import io.coordination.causal.Inbox;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Thread-bound transactions. Their writes are buffered, and applied together at the commit. */
final class InMemoryTransactions implements Transactions {

    private record Transaction(List<Runnable> writes, List<Consumer<Boolean>> callbacks) {}

    private final ThreadLocal<Transaction> current = new ThreadLocal<>();
    private final Object lock;

    /** @param lock the monitor that guards the tables */
    InMemoryTransactions(Object lock) {
        this.lock = lock;
    }

    /** Runs the work in a new transaction, which is rolled back if the work throws an exception. */
    void run(Runnable work) {
        try {
            commitIf(work::run, () -> true);
        } catch (RuntimeException unchecked) {
            throw unchecked;
        } catch (Exception impossible) {
            throw new AssertionError(impossible);
        }
    }

    /**
     * Runs the work in a new transaction, and returns whether it was committed.
     *
     * @param lastStatement runs atomically with the commit, and returns false to roll back
     */
    boolean commitIf(Inbox.Handling work, BooleanSupplier lastStatement) throws Exception {
        Transaction suspended = current.get();
        Transaction transaction = new Transaction(new ArrayList<>(), new ArrayList<>());
        current.set(transaction);
        boolean isCommitted = false;
        try {
            work.run();
            synchronized (lock) {
                isCommitted = lastStatement.getAsBoolean();
                if (isCommitted) {
                    transaction.writes().forEach(Runnable::run);
                }
            }
            return isCommitted;
        } finally {
            current.remove();
            for (Consumer<Boolean> callback : transaction.callbacks()) {
                callback.accept(isCommitted);
            }
            current.set(suspended);
        }
    }

    /** Runs the work outside the calling thread's transaction, as another thread would. */
    void runOutside(Runnable work) {
        Transaction suspended = current.get();
        current.remove();
        try {
            work.run();
        } finally {
            current.set(suspended);
        }
    }

    /** Applies the write at the commit, or immediately if the thread has no transaction. */
    void write(Runnable write) {
        if (current.get() == null) {
            run(() -> write(write));
        } else {
            current.get().writes().add(write);
        }
    }

    @Override
    public Runnable join(Consumer<Boolean> onCompletion) {
        return addCallback(callbacks -> callbacks.add(0, onCompletion), onCompletion);
    }

    @Override
    public Runnable afterCompletion(Consumer<Boolean> onOutcome) {
        return addCallback(callbacks -> callbacks.add(onOutcome), onOutcome);
    }

    private Runnable addCallback(Consumer<List<Consumer<Boolean>>> insertion, Consumer<Boolean> callback) {
        Transaction transaction = current.get();
        if (transaction == null) {
            return null;
        }
        insertion.accept(transaction.callbacks());
        return () -> transaction.callbacks().remove(callback);
    }
}
