package io.coordination.operation;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A submitted operation. It ends in two stages: first the caller receives the result, and later the body and all
 * rollbacks finish. Both futures always complete, exactly once.
 *
 * <p>Thread-safe. If an operation of the same executor waits on either future before the awaited operation has started,
 * the awaited operation runs in the waiter's execution slot. If neither could proceed, the wait ends with
 * {@link OperationDeadlockException}. This does not apply to waiting on dependent stages.
 */
public interface OperationHandle<T extends @Nullable Object> {

    /** {@return the assigned or generated id} */
    String id();

    /** {@return the name, which identifies the kind of operation} */
    String name();

    /** {@return the current state} */
    OperationState state();

    /**
     * {@return a future for the result or failure reported to the caller} A failure is reported after the rollback,
     * except in a transaction of the caller, where it is reported before. A timeout or cancellation is reported
     * immediately. The future completes exceptionally with the exception thrown by the body,
     * {@link OperationTimeoutException}, {@link OperationCancelledException}, {@link DependencyFailedException} or
     * {@link OperationRejectedException}. Cancelling the future cancels the operation. Only the executor can complete
     * it, so {@code orTimeout} and {@code completeOnTimeout} return a new future, and do not stop the operation.
     */
    CompletableFuture<T> result();

    /**
     * {@return a future that completes, never exceptionally, when the body and all rollbacks have finished and the
     * execution slot has been released}
     */
    CompletableFuture<OperationReport> settled();

    /**
     * Waits for the result.
     *
     * @throws OperationFailedException wrapping a checked exception of the body; unchecked exceptions are thrown as
     *     they are
     * @throws InterruptedException if the waiting thread was interrupted, in which case the operation continues
     */
    T await() throws InterruptedException;

    /**
     * Cancels the operation. If it has not started yet, it never starts. If it is running, its body is interrupted and
     * its rollback runs after the body has returned.
     *
     * @return false if a different outcome has already been reported to the caller
     */
    boolean cancel(String reason);
}
