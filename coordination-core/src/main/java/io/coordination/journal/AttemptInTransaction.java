package io.coordination.journal;

import org.jspecify.annotations.Nullable;

/**
 * An attempt whose body has returned, and that waits for the end of its caller's transaction.
 *
 * @param success the verdict that the transaction will commit, or null if the attempt will be undone
 */
record AttemptInTransaction(
        Journal.Transaction transaction, @Nullable End success) {

    /**
     * Returns the end record of the step if a repeated call may use that result, and otherwise null. That requires the
     * same transaction, so that both calls are committed or rolled back together.
     */
    @Nullable
    End findResult(StoredStep step) {
        boolean isShared = success != null
                && success.isStepKept(step.id())
                && transaction.isCurrent()
                && !transaction.isRolledBackToSavepoint();
        if (!isShared) {
            return null;
        }
        return step.intent().isRoot() ? success : step.end();
    }
}
