package io.coordination.operation;

import io.coordination.Internal;
import io.coordination.lock.Lease;
import io.coordination.lock.internal.LeaseOwner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One call of an operation, as seen by its {@link OperationInterceptor}.
 * Thread-safe.
 *
 * @hidden
 */
@Internal
public interface InterceptedCall extends OperationContext {

    /** {@return the call with the given context, or null if the context is null or belongs to a custom executor} */
    static @Nullable InterceptedCall of(@Nullable OperationContext context) {
        return context instanceof InterceptedCall call ? call : null;
    }

    Operation<?> operation();

    OperationOptions options();

    /**
     * {@return the assigned or generated id} Unlike {@link OperationContext#id}, this does not cause the executor to
     * retain a generated id.
     */
    String peekId();

    boolean isAsync();

    /** {@return the enclosing call whose failure rolls back this one, or null if there is none} */
    @Nullable
    InterceptedCall outer();

    /** {@return the outermost call whose failure rolls back this one, or this call itself} */
    default InterceptedCall outermost() {
        InterceptedCall outer = outer();
        return outer == null ? this : outer.outermost();
    }

    @Nullable
    OperationInterceptor interceptor();

    /**
     * Intercepts the rest of a running call, unless it already has an interceptor. Returns the interceptor in effect.
     */
    OperationInterceptor interceptIfAbsent(OperationInterceptor interceptor);

    /** Declares that the body is a rollback, so that the operations it calls are independent of it. */
    void markAsRollback();

    boolean isRollingBack();

    /** {@return whether the call was made in a transaction that has not completed yet} */
    boolean isInTransaction();

    /** {@return whether the call has succeeded and has not since been rolled back with a transaction} */
    boolean hasSucceeded();

    /**
     * Waits for the nested operations that are still running. After that, no timeout or cancellation can end this
     * attempt, and it has no further steps.
     *
     * @return false if the call had already been cancelled
     */
    boolean beginCommit();

    /** {@return the exception for a call whose id is already in use} */
    OperationRejectedException createDuplicateException(String message);

    /**
     * The state of the transaction that the body has begun. A savepoint counts as one that is never committed.
     *
     * @hidden
     */
    enum Commit {
        NOT_BEGUN,
        RUNNING,
        COMMITTED,
        ROLLED_BACK,
        /** A failure of the body is then neither undone nor retried. */
        UNKNOWN
    }

    /**
     * Decides the race with a timeout or a cancellation. Returns false if one has come first, so that the transaction
     * must be rolled back. Otherwise, none can end the call until the transaction is rolled back or the body fails.
     *
     * @param failure what the method has thrown, or null if it has returned the value
     */
    boolean tryBeginCommit(@Nullable Object value, @Nullable Throwable failure);

    Commit commitState();

    void onCommitEnded(Commit state);

    /** Lets the rest of the saga or the transaction enter a lease that is kept until the outermost call has ended. */
    void shareLease(Lease lease);

    /**
     * Releases the call's own lock before its body, unless it is in a transaction. If the body is to run after all, the
     * interceptor must then throw {@link LeaseNeeded}.
     *
     * @return whether the call now lacks its lock
     */
    boolean giveUpLease();

    /**
     * Makes the call acquire its lock, and ask its interceptor again.
     *
     * @hidden
     */
    @SuppressWarnings("serial")
    final class LeaseNeeded extends RuntimeException {}

    /** {@return the owners whose waits keep this call from ending} */
    List<LeaseOwner> owners();
}
