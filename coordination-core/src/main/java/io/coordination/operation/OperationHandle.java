package io.coordination.operation;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A submitted operation. It ends in two steps: the caller is told the result, and later the body and all rollbacks have
 * ended. Both futures complete exactly once, whatever happens.
 *
 * <p>Threads: any. A wait on either future from within an operation of the same executor runs the awaited operation in
 * that turn if its own has not come; if neither could go on, it ends with {@link OperationDeadlockException}. A wait on
 * what was built on them does not.
 */
public interface OperationHandle<T extends @Nullable Object> {

    /** {@return the id that it was given, or one of its own} */
    String id();

    /** {@return what kind of operation it is} */
    String name();

    /** {@return where it is now} */
    OperationState state();

    /**
     * {@return what the caller is told: the result, or what went wrong} A failure is told after the rollback, but
     * before it in a transaction of the caller; a time-out or a cancellation at once. Completes exceptionally with what
     * the body threw, {@link OperationTimeoutException}, {@link OperationCancelledException}, {@link
     * DependencyFailedException} or {@link OperationRejectedException}. Cancelling the future cancels the operation.
     */
    CompletableFuture<T> result();

    /** {@return a future that completes, never exceptionally, when body and rollbacks have ended and the turn has passed on} */
    CompletableFuture<OperationReport> settled();

    /**
     * Waits for the result.
     *
     * @throws OperationFailedException around a checked exception of the body; all others come as they are
     * @throws InterruptedException if the waiting thread was interrupted; the operation goes on
     */
    T await() throws InterruptedException;

    /**
     * Has the operation end. One whose turn has not come never begins; the body of one that runs is interrupted, and
     * its rollback runs after it has returned.
     *
     * @return false if the caller has been told something else already
     */
    boolean cancel(String reason);
}
