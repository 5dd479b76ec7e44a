package io.coordination.jdbc;

import io.coordination.jdbc.internal.transaction.TransactionTracker;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Tells the starter when transactions begin and end. Spring still exposes the connection of a transaction in
 * {@code afterCommit} and {@code afterCompletion}, but writes made through it may be lost.
 *
 * <p>With Spring Boot, the starter listens to every transaction manager. Otherwise, add this listener to each manager:
 *
 * <pre>{@code
 * transactionManager.addListener(new EndedTransactions());
 * }</pre>
 *
 * <p>This class is thread-safe.
 */
public final class EndedTransactions implements TransactionExecutionListener {

    private final TransactionTracker tracker = new TransactionTracker(null);

    /** Creates a listener to add to transaction managers. */
    public EndedTransactions() {}

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
        tracker.afterBegin(transaction, beginFailure);
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
        tracker.beforeCommit(transaction);
    }

    @Override
    public void beforeRollback(TransactionExecution transaction) {
        tracker.beforeRollback(transaction);
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable commitFailure) {
        tracker.afterCommit(transaction, commitFailure);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable rollbackFailure) {
        tracker.afterRollback(transaction, rollbackFailure);
    }
}
