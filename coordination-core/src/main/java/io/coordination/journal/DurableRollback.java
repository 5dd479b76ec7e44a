package io.coordination.journal;

import io.coordination.operation.RollbackContext;
import org.jspecify.annotations.Nullable;

/**
 * Undoes a durable operation, on any instance. It may run more than once, and even if the body had no effect. After a
 * crash, it receives the arguments from the journal, and the context that a {@link io.coordination.ContextPropagator}
 * has saved. Its {@link RollbackContext} then has a result only for a nested step that had returned; for all others,
 * the body counts as failed.
 */
@FunctionalInterface
public interface DurableRollback<A extends @Nullable Object> {

    /** Undoes the operation. If this method throws an exception, it is retried later. */
    void undo(A argument, RollbackContext context) throws Exception;
}
