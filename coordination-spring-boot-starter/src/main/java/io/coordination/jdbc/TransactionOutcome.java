package io.coordination.jdbc;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Reports the outcome of a transaction, or of the part of it that follows a savepoint. */
final class TransactionOutcome implements TransactionSynchronization {

    /**
     * The order value of the listener that {@link #addListenerFirst} added most recently. Decremented for each new
     * listener, because Spring calls synchronizations with a lower order first.
     */
    private static final AtomicInteger LAST_ORDER = new AtomicInteger();

    private final int order;
    private volatile @Nullable IntConsumer completionListener;

    /**
     * The savepoints created after this synchronization was registered. Rolling back to one of them does not undo the
     * tracked work.
     */
    private final Set<Object> laterSavepoints = new HashSet<>();

    private volatile boolean isRolledBackToSavepoint;
    private volatile boolean isCommitted;

    private TransactionOutcome(int order, @Nullable IntConsumer completionListener) {
        this.order = order;
        this.completionListener = completionListener;
    }

    /**
     * Adds a listener that runs after the existing ones and receives whether the work written so far was committed.
     * Returns a callback that removes the listener.
     */
    static Runnable addListener(Consumer<Boolean> onCompletion) {
        return register(
                new TransactionOutcome(LOWEST_PRECEDENCE, status -> onCompletion.accept(status == STATUS_COMMITTED)));
    }

    /**
     * Adds a listener that runs before the existing ones and receives whether the transaction may have been committed.
     * Returns a callback that removes the listener.
     */
    static Runnable addListenerFirst(Consumer<Boolean> onCompletion) {
        return register(new TransactionOutcome(
                LAST_ORDER.decrementAndGet(), status -> onCompletion.accept(status != STATUS_ROLLED_BACK)));
    }

    /** Tracks the outcome of the transaction's work so far, without a listener. */
    static TransactionOutcome track() {
        TransactionOutcome outcome = new TransactionOutcome(LOWEST_PRECEDENCE, null);
        TransactionSynchronizationManager.registerSynchronization(outcome);
        return outcome;
    }

    boolean isCommitted() {
        return isCommitted;
    }

    /** Whether the work was rolled back to a savepoint. */
    boolean isRolledBackToSavepoint() {
        return isRolledBackToSavepoint;
    }

    private static Runnable register(TransactionOutcome outcome) {
        TransactionSynchronizationManager.registerSynchronization(outcome);
        return () -> outcome.completionListener = null;
    }

    @Override
    public int getOrder() {
        return order;
    }

    @Override
    public void savepoint(Object savepoint) {
        laterSavepoints.add(savepoint);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        isRolledBackToSavepoint |= !laterSavepoints.contains(savepoint);
    }

    @Override
    public void afterCommit() {
        isCommitted = true;
    }

    @Override
    public void afterCompletion(int status) {
        IntConsumer listener = completionListener;
        if (listener != null) {
            Runnable restoreTransaction = hideTransaction();
            try {
                // Spring reports an unknown status if a method joined this transaction after its commit
                boolean isKnownCommitted = isCommitted && status == STATUS_UNKNOWN;
                listener.accept(
                        isRolledBackToSavepoint ? STATUS_ROLLED_BACK : isKnownCommitted ? STATUS_COMMITTED : status);
            } finally {
                restoreTransaction.run();
            }
        }
    }

    /**
     * Returns the resources that {@link #hideTransaction} has unbound from the completed transaction, by their Spring
     * resource key.
     */
    static Map<?, ?> hiddenResources() {
        return TransactionSynchronizationManager.getResource(TransactionOutcome.class)
                        instanceof Map<?, ?> hiddenResources
                ? hiddenResources
                : Map.of();
    }

    /**
     * Temporarily unbinds the resources of a completed transaction, and returns a callback that restores them. Spring
     * keeps the connections bound until all listeners have run, and a write on them could be lost.
     */
    static Runnable hideTransaction() {
        Map<Object, Object> resources = Map.copyOf(TransactionSynchronizationManager.getResourceMap());
        boolean wasActive = TransactionSynchronizationManager.isActualTransactionActive();
        resources.keySet().forEach(TransactionSynchronizationManager::unbindResource);
        TransactionSynchronizationManager.setActualTransactionActive(false);
        TransactionSynchronizationManager.bindResource(TransactionOutcome.class, resources);
        return () -> {
            TransactionSynchronizationManager.unbindResource(TransactionOutcome.class);
            TransactionSynchronizationManager.setActualTransactionActive(wasActive);
            resources.forEach(TransactionSynchronizationManager::bindResource);
        };
    }
}
