package io.coordination.operation;

/**
 * Undoes the complete or partial work of an operation. Runs in the operation's execution slot after the body has
 * exited, never concurrently with it, and is not interrupted by the event that stopped the body. It may be retried, so
 * it must be idempotent.
 *
 * <p>A rollback that ignores the interrupt at its timeout is abandoned after the grace period. The caller then gets its
 * exception, unless the rollback runs on its thread, and the remaining rollbacks wait. The failure of the last attempt
 * is added to the caller's exception as a suppressed one.
 */
@FunctionalInterface
public interface Rollback {

    /** Undoes the work. If this method throws, the exception is reported and the other rollbacks still run. */
    void undo(RollbackContext context) throws Exception;
}
