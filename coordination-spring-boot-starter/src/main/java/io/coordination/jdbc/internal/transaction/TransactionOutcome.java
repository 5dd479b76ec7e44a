package io.coordination.jdbc.internal.transaction;

import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The outcome of the work that a transaction has done so far. It differs from that of the transaction after a rollback
 * to an earlier savepoint. Thread-safe once created.
 */
public final class TransactionOutcome implements OutcomeGroup.Outcome {

    public enum Status {
        COMMITTED,
        ROLLED_BACK,
        /** The commit was sent, and no reply has arrived. */
        UNKNOWN
    }

    private final ThreadTransaction transaction;
    private final boolean wasOpen;
    private volatile @Nullable Consumer<Status> completionListener;
    private volatile boolean isRolledBackToSavepoint;
    private volatile boolean isCommitted;

    private TransactionOutcome(ThreadTransaction transaction, @Nullable Consumer<Status> listener) {
        this.transaction = transaction;
        this.wasOpen = transaction.isOpen();
        this.completionListener = listener;
    }

    /** Adds a listener that runs after the existing ones. Returns a callback that removes it. */
    public static Runnable addListener(ThreadTransaction transaction, Consumer<Status> listener) {
        return new TransactionOutcome(transaction, listener).listen(OutcomeGroup.Order.LAST);
    }

    /** Adds a listener that runs before the existing ones. Returns a callback that removes it. */
    public static Runnable addListenerFirst(ThreadTransaction transaction, Consumer<Status> listener) {
        return new TransactionOutcome(transaction, listener).listen(OutcomeGroup.Order.FIRST);
    }

    private Runnable listen(OutcomeGroup.Order order) {
        transaction.watch();
        OutcomeGroup.of(transaction, order).add(this);
        return () -> completionListener = null;
    }

    /** Tracks the outcome without a listener, and without {@linkplain ThreadTransaction#watch() watching}. */
    public static TransactionOutcome track(ThreadTransaction transaction) {
        TransactionOutcome outcome = new TransactionOutcome(transaction, null);
        OutcomeGroup.of(transaction, OutcomeGroup.Order.LAST).add(outcome);
        return outcome;
    }

    /** Whether the database has confirmed the commit. A result of false does not prove a rollback. */
    public boolean isConfirmed() {
        return isCommitted && !isRolledBackToSavepoint && transaction.isVerified();
    }

    public boolean isRolledBackToSavepoint() {
        return isRolledBackToSavepoint;
    }

    @Override
    public void onRollbackToEarlierSavepoint() {
        isRolledBackToSavepoint = true;
    }

    @Override
    public void onCommit() {
        isCommitted = true;
    }

    @Override
    public void onCompletion(int reportedStatus) {
        Consumer<Status> listener = completionListener;
        if (listener != null) {
            Status status = toStatus(reportedStatus);
            Runnable restoreTransaction = hideTransaction();
            try {
                listener.accept(status);
            } finally {
                restoreTransaction.run();
            }
        }
    }

    private Status toStatus(int reportedStatus) {
        if (isRolledBackToSavepoint) {
            return Status.ROLLED_BACK;
        }
        // Spring reports an unknown status if a method joined this transaction after its commit
        if (isCommitted && reportedStatus == TransactionSynchronization.STATUS_UNKNOWN) {
            return Status.COMMITTED;
        }
        return switch (wasOpen ? transaction.correct(reportedStatus) : reportedStatus) {
            case TransactionSynchronization.STATUS_COMMITTED -> Status.COMMITTED;
            case TransactionSynchronization.STATUS_ROLLED_BACK -> Status.ROLLED_BACK;
            default -> Status.UNKNOWN;
        };
    }

    /**
     * Returns the resources that {@link #hideTransaction} has unbound from the completed transaction, by their Spring
     * resource key.
     */
    public static Map<?, ?> hiddenResources() {
        return TransactionSynchronizationManager.getResource(TransactionOutcome.class)
                        instanceof Map<?, ?> hiddenResources
                ? hiddenResources
                : Map.of();
    }

    /**
     * Temporarily unbinds the resources of a completed transaction, and returns a callback that restores them. Spring
     * keeps the connections bound until all listeners have run, and a write on them could be lost.
     */
    public static Runnable hideTransaction() {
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
