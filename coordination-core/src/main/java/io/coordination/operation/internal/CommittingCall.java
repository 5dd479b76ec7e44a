package io.coordination.operation.internal;

import io.coordination.lock.Lease;
import io.coordination.operation.InterceptedCall;
import org.jspecify.annotations.Nullable;

/** A call whose body commits a transaction of its own. Both then have one outcome. */
public interface CommittingCall extends InterceptedCall {

    /** The state of that transaction. A savepoint counts as one that is never committed. */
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
}
