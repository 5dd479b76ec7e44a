package io.coordination.operation.internal;

import io.coordination.Transactions;

/** Transactions that take their connections from a pool. */
public interface PooledTransactions extends Transactions {

    /** Whether the failure only says that the pool had no free connection. */
    boolean isPoolExhausted(Throwable failure);
}
