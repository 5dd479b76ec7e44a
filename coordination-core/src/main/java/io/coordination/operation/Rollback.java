package io.coordination.operation;

/**
 * Undoes what an operation has done, wholly or in part. Runs in the turn of the operation after its body has left, never
 * beside it, and is not interrupted by whatever ended the body. May be tried several times, so it is to be idempotent.
 */
@FunctionalInterface
public interface Rollback {

    /** Undoes. An exception is reported, and the other rollbacks run all the same. */
    void undo(RollbackContext context) throws Exception;
}
