package io.coordination.operation;

import java.time.Duration;
import java.util.List;

/**
 * Observes the operations of one executor, for example for metrics, history or events.
 *
 * <p>The methods may be called from any thread, in order for each operation, and must not block. Exceptions are logged
 * and otherwise ignored.
 */
public interface OperationObserver {

    /** Called when an operation was rejected. It has no handle, and no further events are reported for it. */
    default void rejected(String name, OperationRejectedException rejection) {}

    /**
     * Called when an operation has started, either in its own execution slot or in that of another operation.
     *
     * @param priority the effective priority
     * @param waited the time since it was submitted
     */
    default void started(String id, String name, Priority priority, Duration waited) {}

    /**
     * Called when the body of an operation has not returned in time after being signaled to stop. {@link #settled}
     * follows when it returns.
     */
    default void abandoned(OperationStatus status) {}

    /**
     * Called, in addition to {@link #abandoned}, when a rollback has not returned in time after being signaled to stop.
     * {@link #rolledBack} follows when it returns.
     */
    default void rollbackAbandoned(RollbackReport interimReport) {}

    /** Called when a rollback has finished. */
    default void rolledBack(RollbackReport report) {}

    /** Called when an operation has finished, exactly once for each operation that was not rejected. */
    default void settled(OperationReport report) {}

    /**
     * Called when there has been no progress for the given time although operations are queued. The running operations
     * may be waiting for each other.
     */
    default void stalled(Duration since, List<OperationStatus> running) {}
}
