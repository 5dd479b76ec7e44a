package io.coordination.operation.internal;

import io.coordination.Transactions;
import io.coordination.lock.internal.PoolCheck;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Transactions with savepoints and a pool. Their {@link #leaveEnded} also suspends a transaction that is open. */
public interface OperationTransactions extends Transactions {

    /** Like {@link #join(Consumer)}, and also reports at once a rollback to a savepoint that precedes this call. */
    @Nullable
    Runnable join(Runnable onSavepointRollback, Consumer<Boolean> onCompletion);

    @Override
    default @Nullable Runnable join(Consumer<Boolean> onCompletion) {
        return join(() -> {}, onCompletion);
    }

    /** Whether the failure only says that the pool had no free connection. */
    boolean isPoolExhausted(Throwable failure);

    /** See {@link io.coordination.lock.internal.LeaseListener#findPoolCheck}. */
    @Nullable
    PoolCheck findPoolCheck();
}
