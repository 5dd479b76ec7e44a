package io.coordination.operation.internal;

import org.jspecify.annotations.Nullable;

/** The context of a call whose body commits a transaction of its own. Both then have one outcome. */
public interface CommittingCall {

    /**
     * Decides the race with a timeout or a cancellation. Returns false if one has come first, so that the transaction
     * must be rolled back. Otherwise, none can end the call until the transaction is rolled back or the body fails.
     */
    boolean tryBeginCommit();

    /** Whether {@link #tryBeginCommit} has succeeded, and the commit has not failed since. */
    boolean isCommitting();

    /** Makes the call succeed with this result, whatever fails afterwards. */
    void onCommitAfterReturn(@Nullable Object result);

    /** Declares that the transaction was committed although the method has thrown this exception. */
    void onCommitAfterFailure(Throwable failure);

    /** Lets the call time out again. Unless another transaction commits, it is undone even if its body returns. */
    void onRollback();

    /** Declares that the commit has an unknown outcome. A failure of the body is then neither undone nor retried. */
    void markCommitInDoubt();
}
