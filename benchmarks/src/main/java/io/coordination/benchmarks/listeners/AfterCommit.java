package io.coordination.benchmarks.listeners;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** An action that runs after a transaction has committed. */
public record AfterCommit(Runnable action) implements TransactionSynchronization {

    /**
     * Registers an action to run after the current transaction commits.
     *
     * @throws IllegalStateException if the current thread has no transaction
     */
    public static void register(Runnable action) {
        TransactionSynchronizationManager.registerSynchronization(new AfterCommit(action));
    }

    @Override
    public void afterCommit() {
        action.run();
    }
}
