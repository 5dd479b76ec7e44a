package io.coordination.jdbc.internal.transaction;

import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;

/** Runs early, because a later callback may release the lease, or begin another transaction under it. */
public record AfterEnd(Runnable action) implements TransactionSynchronization, PriorityOrdered {

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 1;
    }

    @Override
    public void afterCommit() {
        action.run();
    }

    @Override
    public void afterCompletion(int status) {
        if (status != STATUS_COMMITTED) {
            action.run();
        }
    }
}
