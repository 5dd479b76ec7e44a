package io.coordination.benchmarks.listeners;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** An action that follows the commit of a transaction. */
public record AfterCommit(Runnable action) implements TransactionSynchronization {

    /** @throws IllegalStateException if this thread has no transaction */
    public static void run(Runnable action) {
        TransactionSynchronizationManager.registerSynchronization(new AfterCommit(action));
    }

    @Override
    public void afterCommit() {
        action.run();
    }
}
