package io.coordination.operation;

import io.coordination.time.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Collects the effects of an {@link OperationLifecycle} step. The methods are called during the step, and the effects
 * are applied afterwards.
 */
interface LifecycleEffects {

    void onStarted(OperationTask task, Moment now);

    /** Notifies the caller of the outcome. */
    void notifyCaller(OperationTask task, Completion completion, @Nullable Object result);

    void stop(OperationTask task, Throwable reason);

    void stopRollback(OperationTask task);

    /** Called when the body or the rollback was signaled to stop, but has not returned. */
    void onAbandoned(OperationTask task, Moment now);

    /** Called when the body has returned, but the caller's transaction has not completed. */
    void onAwaitingTransaction(OperationTask task);

    /**
     * Called when the operation has finished. Its caller is also notified of the outcome, unless that has already
     * happened.
     */
    void onSettled(OperationTask task, OperationReport report);

    /** Called when there has been no progress for a while although operations are queued. */
    void onStalled(Duration since, Moment now);

    void wakeAt(long nanos);
}
