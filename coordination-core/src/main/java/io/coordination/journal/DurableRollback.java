package io.coordination.journal;

import io.coordination.operation.RollbackContext;
import org.jspecify.annotations.Nullable;

/**
 * Undoes a durable operation, on any instance. It may run several times, and although the body has done nothing. After a crash it has the arguments
 * from the journal, and no context of the caller.
 */
@FunctionalInterface
public interface DurableRollback<A extends @Nullable Object> {

    /** If it throws, it is tried again later. */
    void undo(A argument, RollbackContext context) throws Exception;
}
