package io.coordination.jdbc;

import io.coordination.Transactions;
import io.coordination.jdbc.internal.dialect.PoolTimeouts;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionOutcome;
import io.coordination.jdbc.internal.transaction.TransactionOutcome.Status;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationSurroundings;
import io.coordination.operation.internal.PooledTransactions;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Integrates with Spring's thread-bound transactions, for any transaction manager. An operation called inside a
 * transaction keeps its key locked until the transaction has completed. If the operation or the actions of a transition
 * must be rolled back, the rollback runs afterwards in a separate transaction.
 */
public final class SpringTransactions implements OperationSurroundings, Transactions {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    private final Surrounding withRollback = new TransactionalSurrounding(new Participation(this));

    /** For operations that have nothing to undo, or that read the outcome from the journal. It saves a round trip. */
    private final Surrounding withoutRollback = new TransactionalSurrounding(new Participation(completionCallback -> {
        ThreadTransaction transaction = ThreadTransaction.current();
        return transaction == null
                ? null
                : TransactionOutcome.addListenerFirst(
                        transaction, status -> completionCallback.accept(status != Status.ROLLED_BACK));
    }));

    /** The transactions as an operation sees them. */
    private final class Participation implements PooledTransactions {

        private final Transactions joined;

        Participation(Transactions joined) {
            this.joined = joined;
        }

        @Override
        public @Nullable Runnable join(Consumer<Boolean> completionCallback) {
            return joined.join(completionCallback);
        }

        @Override
        public boolean hasRoom() {
            return SpringTransactions.this.hasRoom();
        }

        @Override
        public Runnable leaveEnded() {
            return SpringTransactions.this.leaveEnded();
        }

        @Override
        public boolean isPoolExhausted(Throwable failure) {
            return PoolTimeouts.isCauseOf(failure);
        }
    }

    /** An operation must fail if the database silently rolls back a transaction that its body or rollback begins. */
    private record TransactionalSurrounding(Transactions transactions) implements Surrounding {
        @Override
        public Scope enter() {
            return TransactionTracker.watchNewTransactions()::run;
        }
    }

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
        return operation.hasRollbackInMemory() ? withRollback : withoutRollback;
    }

    @Override
    public @Nullable Runnable join(Consumer<Boolean> completionCallback) {
        ThreadTransaction transaction = ThreadTransaction.current();
        if (transaction == null) {
            return null;
        }
        transaction.requireLiveConnection();
        return TransactionOutcome.addListenerFirst(transaction, status -> {
            if (status == Status.UNKNOWN) {
                log.warn("The database has not answered a commit, so the transaction may have been committed. The"
                        + " operations and actions that ran in it are not undone. Make an operation durable to have"
                        + " the outcome looked up.");
            }
            completionCallback.accept(status != Status.ROLLED_BACK);
        });
    }

    @Override
    public @Nullable Runnable afterCompletion(Consumer<Boolean> completionCallback) {
        ThreadTransaction transaction = ThreadTransaction.current();
        return transaction == null
                ? null
                : TransactionOutcome.addListener(
                        transaction, status -> completionCallback.accept(status == Status.COMMITTED));
    }

    @Override
    public boolean hasRoom() {
        Runnable restore = leaveEnded();
        try {
            return TransactionOutcome.hiddenResources().keySet().stream()
                    .noneMatch(key -> key instanceof DataSource dataSource && !hasSpareConnection.test(dataSource));
        } finally {
            restore.run();
        }
    }

    @Override
    public Runnable leaveEnded() {
        boolean hasEnded = TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isSynchronizationActive();
        return hasEnded ? TransactionOutcome.hideTransaction() : () -> {};
    }
}
