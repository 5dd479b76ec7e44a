package io.coordination.operation;

import io.coordination.lock.Lease;
import org.jspecify.annotations.Nullable;

/**
 * Describes why an operation is rolled back and what must be undone. The id and name identify the operation being
 * rolled back.
 *
 * @param reason the reason for the rollback
 * @param body the outcome of the body; a failed body may have done part of its work, and one with an unknown outcome all of it
 * @param cause the exception that the body threw or that stopped it; if the body succeeded, the exception that ended
 *     the outer operation or the transaction
 * @param result the value that the body returned if it succeeded, even if it returned too late
 * @param attempt the attempt number, starting at 1
 * @param lease the lease under which the rollback runs, if the operation has a lock; valid when the rollback begins
 * @param attemptId the {@link OperationContext#attemptId()} of the body
 */
public record RollbackContext(
        String id,
        String name,
        Reason reason,
        BodyOutcome body,
        @Nullable Throwable cause,
        @Nullable Object result,
        int attempt,
        @Nullable Lease lease,
        String attemptId) {

    RollbackContext withLease(Lease heldLease) {
        return new RollbackContext(id, name, reason, body, cause, result, attempt, heldLease, attemptId);
    }

    /** The reason for a rollback. */
    public enum Reason {
        /** The body threw an exception. */
        FAILED,
        /** The body did not finish in time, but has exited since. */
        TIMED_OUT,
        /** The operation was cancelled or lost its lease. */
        CANCELLED,
        /** The operation succeeded, but the outer operation did not, or the calling transaction was rolled back. */
        OUTER_FAILED
    }
}
