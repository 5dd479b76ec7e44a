package io.coordination.operation;

import io.coordination.operation.InterceptedCall.Commit;
import io.coordination.operation.OperationInterceptor.Result;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The commit of the transaction that an attempt's body has begun. Other advice may repeat that transaction, and then
 * the last one counts. Guarded by the executor's lock.
 */
final class OwnCommit {

    enum Kind {
        SUCCEEDED,
        /** The body has returned, but its transaction was rolled back. The caller gets the value, and the rollback runs. */
        DISCARDED,
        FAILED,
        /** The caller gets the failure, but the work may be committed. It is neither undone nor retried. */
        IN_DOUBT
    }

    /** How an attempt has ended. The journal, the rollback, the caller's result and the locks all follow this value. */
    record Outcome(Kind kind, BodyOutcome body, Result result) {

        /** Returns the outcome after an interceptor has recorded it, or has failed to do so. */
        Outcome after(Result recorded) {
            return recorded.failure() == result.failure() ? this : new Outcome(Kind.FAILED, body, recorded);
        }

        /** Returns the exception for the caller, or null if the caller gets the value. */
        @Nullable
        Throwable thrown() {
            return kind == Kind.DISCARDED ? null : result.failure();
        }
    }

    Commit state = Commit.NOT_BEGUN;

    /** How the method had ended before the commit. Null if a timeout or a cancellation can still end the attempt. */
    @Nullable
    Result method;

    /** Whether a journal has fixed the list of the attempt's steps. */
    boolean isRecorded;

    boolean isInDoubt;

    void begin(Result methodResult) {
        state = Commit.RUNNING;
        method = methodResult;
    }

    void end(Commit result) {
        state = result;
        isInDoubt |= result == Commit.UNKNOWN;
        if (result == Commit.ROLLED_BACK) {
            method = null;
            isRecorded = false;
        }
    }

    /** Whether the method has returned, and its transaction has not been rolled back since. */
    boolean isSucceeding() {
        return method != null && method.failure() == null;
    }

    /** Decides how the attempt has ended. A failure after the commit, such as a lost lease, does not undo it. */
    Outcome decide(BodyOutcome body, Result result, Supplier<Throwable> rollbackCause) {
        if (result.failure() == null) {
            return state == Commit.ROLLED_BACK
                    ? new Outcome(Kind.DISCARDED, body, new Result(result.value(), rollbackCause.get()))
                    : new Outcome(Kind.SUCCEEDED, body, result);
        }
        return state == Commit.COMMITTED && method != null && method.failure() == null
                ? new Outcome(Kind.SUCCEEDED, BodyOutcome.SUCCEEDED, method)
                : new Outcome(isInDoubt ? Kind.IN_DOUBT : Kind.FAILED, body, result);
    }
}
