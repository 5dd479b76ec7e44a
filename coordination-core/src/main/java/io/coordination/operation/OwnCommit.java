package io.coordination.operation;

import io.coordination.operation.AttemptOutcome.Kind;
import io.coordination.operation.OperationInterceptor.Result;
import io.coordination.operation.internal.CommittingCall.Commit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The commit of the transaction that an attempt's body has begun. Other advice may repeat that transaction, and then
 * the last one counts. Guarded by the executor's lock.
 */
final class OwnCommit {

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
    AttemptOutcome decide(BodyOutcome body, Result result, Supplier<Throwable> rollbackCause) {
        Throwable failure = result.failure();
        if (failure == null && state == Commit.ROLLED_BACK) {
            return new AttemptOutcome(Kind.DISCARDED, body, result.value(), rollbackCause.get());
        }
        if (failure == null) {
            return new AttemptOutcome(Kind.SUCCEEDED, body, result.value(), null);
        }
        if (state == Commit.COMMITTED && method != null && method.failure() == null) {
            return new AttemptOutcome(Kind.SUCCEEDED, BodyOutcome.SUCCEEDED, method.value(), null);
        }
        return new AttemptOutcome(isInDoubt ? Kind.IN_DOUBT : Kind.FAILED, body, result.value(), failure);
    }
}
