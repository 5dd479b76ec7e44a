package io.coordination.jdbc;

import io.coordination.Transactions;
import io.coordination.jdbc.internal.dialect.PoolTimeouts;
import io.coordination.jdbc.internal.transaction.PoolWaits;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionOutcome;
import io.coordination.jdbc.internal.transaction.TransactionOutcome.Status;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import io.coordination.lock.internal.PoolCheck;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationSurroundings;
import io.coordination.operation.internal.OperationTransactions;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Integrates with Spring's thread-bound transactions, for any transaction manager. An operation called inside a
 * transaction keeps its key locked until the transaction has completed. If the operation or the actions of a transition
 * must be rolled back, the rollback runs afterwards in a separate transaction.
 */
public final class SpringTransactions implements OperationSurroundings, Transactions {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    /** The transactions as one operation sees them. */
    private record Participation(SpringTransactions all, Operation<?> operation)
            implements Surrounding, OperationTransactions {

        /** An operation must fail if the database silently rolls back a transaction that its body or rollback begins. */
        @Override
        public Scope enter() {
            return TransactionTracker.watchNewTransactions()::run;
        }

        @Override
        public Transactions transactions() {
            return this;
        }

        @Override
        public @Nullable Runnable join(Runnable onSavepointRollback, Consumer<Boolean> onCompletion) {
            ThreadTransaction transaction = ThreadTransaction.open();
            if (transaction != null && operation.hasRollback()) {
                transaction.watchEvenIfReadOnly();
            }
            // A durable operation reads the outcome from its journal, which saves a round trip
            return transaction == null
                    ? null
                    : TransactionOutcome.addListenerFirst(
                            transaction,
                            status -> {
                                if (status == Status.ROLLED_BACK) {
                                    onSavepointRollback.run();
                                }
                            },
                            operation.hasRollbackInMemory()
                                    ? warnIfUnknown(transaction, onCompletion)
                                    : status -> onCompletion.accept(status != Status.ROLLED_BACK));
        }

        @Override
        public boolean hasRoom() {
            return all.hasRoom();
        }

        @Override
        public Runnable leaveEnded() {
            return ThreadTransaction.isOnThread() ? TransactionOutcome.hideTransaction() : () -> {};
        }

        @Override
        public @Nullable PoolCheck findPoolCheck() {
            return new PoolWaits().findPoolCheck();
        }

        @Override
        public boolean isPoolExhausted(Throwable failure) {
            return PoolTimeouts.isCauseOf(failure);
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
        return new Participation(this, operation);
    }

    @Override
    public @Nullable Runnable join(Consumer<Boolean> completionCallback) {
        ThreadTransaction transaction = ThreadTransaction.open();
        return transaction == null
                ? null
                : TransactionOutcome.addListenerFirst(
                        transaction, status -> {}, warnIfUnknown(transaction, completionCallback));
    }

    private static Consumer<Status> warnIfUnknown(ThreadTransaction transaction, Consumer<Boolean> onCompletion) {
        transaction.requireLiveConnection();
        return status -> {
            if (status == Status.UNKNOWN) {
                log.warn("The database has not answered a commit, so the transaction may have been committed. The"
                        + " operations and actions that ran in it are not undone. Make an operation durable to have"
                        + " the outcome looked up.");
            }
            onCompletion.accept(status != Status.ROLLED_BACK);
        };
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
    public boolean isActive() {
        return ThreadTransaction.open() != null;
    }

    @Override
    public boolean hasRoom() {
        return TransactionOutcome.heldResources().keySet().stream()
                .noneMatch(key -> key instanceof DataSource dataSource && !hasSpareConnection.test(dataSource));
    }

    @Override
    public Runnable leaveEnded() {
        boolean hasEnded = ThreadTransaction.isOnThread() && ThreadTransaction.open() == null;
        return hasEnded ? TransactionOutcome.hideTransaction() : () -> {};
    }
}
