package io.coordination.operation;

import io.coordination.lock.Lease;
import org.jspecify.annotations.Nullable;

/**
 * Why an operation is rolled back, and what there is to undo. Id and name are those of the operation that is undone.
 *
 * @param reason why it is
 * @param body what became of its body: a failed one may have done a part of its work
 * @param cause what the body threw, or what ended it; for one that succeeded, what ended the outer operation or the transaction
 * @param result what the body returned, where it succeeded; also when it did so too late
 * @param attempt 1 for the first
 * @param lease the lease under which the rollback runs, where the operation has a lock; valid when the rollback begins
 * @param attemptId as {@link OperationContext#attemptId()} of the body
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

    /** For an operation that is not durable, whose attempt id is its id. */
    public RollbackContext(
            String id,
            String name,
            Reason reason,
            BodyOutcome body,
            @Nullable Throwable cause,
            @Nullable Object result,
            int attempt,
            @Nullable Lease lease) {
        this(id, name, reason, body, cause, result, attempt, lease, id);
    }

    RollbackContext under(Lease held) {
        return new RollbackContext(id, name, reason, body, cause, result, attempt, held, attemptId);
    }

    /** Why an operation is rolled back. */
    public enum Reason {
        /** Its body threw. */
        FAILED,
        /** Its body did not end in time; it has by now. */
        TIMED_OUT,
        /** It was cancelled, or lost its lease. */
        CANCELLED,
        /** It succeeded, and the operation within which it ran did not, or the transaction in which it was called was rolled back. */
        OUTER_FAILED
    }
}
