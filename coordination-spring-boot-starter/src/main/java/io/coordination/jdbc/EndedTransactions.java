package io.coordination.jdbc;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Marks connections whose transaction was committed or rolled back. Spring still exposes them in {@code afterCommit}
 * and {@code afterCompletion}, but writes made through them may be lost.
 *
 * <p>With Spring Boot, this listener is added to every transaction manager. Otherwise, add it to each manager whose
 * after-commit callbacks change shared states:
 *
 * <pre>{@code
 * transactionManager.addListener(new EndedTransactions());
 * }</pre>
 *
 * <p>This class is thread-safe.
 */
public final class EndedTransactions implements TransactionExecutionListener {

    /** Creates a listener to add to transaction managers. */
    public EndedTransactions() {}

    /** Whether the transaction of this connection has ended. */
    static boolean hasEnded(ConnectionHolder connection) {
        return TransactionSynchronizationManager.hasResource(connection);
    }

    /**
     * Marks the connection before the commit. This is safe because no application code runs between this callback and
     * the commit.
     */
    @Override
    public void beforeCommit(TransactionExecution transaction) {
        beforeRollback(transaction);
    }

    @Override
    public void beforeRollback(TransactionExecution transaction) {
        withConnection(transaction, connection -> {
            if (!hasEnded(connection)) {
                TransactionSynchronizationManager.bindResource(connection, true);
            }
        });
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable commitFailure) {
        afterRollback(transaction, commitFailure);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable rollbackFailure) {
        withConnection(transaction, TransactionSynchronizationManager::unbindResourceIfPossible);
    }

    private static void withConnection(TransactionExecution transaction, Consumer<ConnectionHolder> action) {
        if (transaction.isNewTransaction()
                && transaction instanceof DefaultTransactionStatus status
                && status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc
                && jdbc.hasConnectionHolder()) {
            action.accept(jdbc.getConnectionHolder());
        }
    }
}
