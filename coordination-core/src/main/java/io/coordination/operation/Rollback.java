package io.coordination.operation;

/**
 * Undoes the complete or partial work of an operation. Runs in the operation's execution slot after the body has
 * exited, never concurrently with it, and is not interrupted by the event that stopped the body. It may be retried, so
 * it must be idempotent.
 */
@FunctionalInterface
public interface Rollback {

    /** Undoes the work. If this method throws, the exception is reported and the other rollbacks still run. */
    void undo(RollbackContext context) throws Exception;
}
