package io.coordination.jdbc;

import io.coordination.Transactions;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationSurroundings;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Integrates with Spring's thread-bound transactions, for any transaction manager. An operation called inside a
 * transaction keeps its key locked until the transaction has completed. If the operation or the actions of a transition
 * must be rolled back, the rollback runs afterwards in a separate transaction.
 */
public final class SpringTransactions implements OperationSurroundings, Transactions {

    private final Surrounding surrounding = new Surrounding() {

        @Override
        public Scope enter() {
            return Scope.NONE;
        }

        @Override
        public Transactions transactions() {
            return SpringTransactions.this;
        }
    };

    private final Predicate<DataSource> hasSpareConnection;

    /** Creates an instance to pass to an executor builder or a state manager builder, or to register as a bean. */
    public SpringTransactions() {
        this(dataSource -> true);
    }

    /**
     * Creates an instance with a predicate that checks whether a data source can provide another connection
     * immediately, since its pool may be exhausted.
     */
    public SpringTransactions(Predicate<DataSource> hasSpareConnection) {
        this.hasSpareConnection = hasSpareConnection;
    }

    @Override
    public Surrounding of(String id, Operation<?> operation) {
        return surrounding;
    }

    @Override
    public @Nullable Runnable join(Consumer<Boolean> completionCallback) {
        return isInTransaction() ? TransactionOutcome.addListenerFirst(completionCallback) : null;
    }

    @Override
    public @Nullable Runnable afterCompletion(Consumer<Boolean> completionCallback) {
        return isInTransaction() ? TransactionOutcome.addListener(completionCallback) : null;
    }

    private static boolean isInTransaction() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive();
    }

    @Override
    public boolean hasRoom() {
        return TransactionOutcome.hiddenResources().keySet().stream()
                .noneMatch(key -> key instanceof DataSource dataSource && !hasSpareConnection.test(dataSource));
    }

    @Override
    public Runnable leaveEnded() {
        boolean hasEnded = TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isSynchronizationActive();
        return hasEnded ? TransactionOutcome.hideTransaction() : () -> {};
    }
}
