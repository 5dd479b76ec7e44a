package io.coordination.operation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The report of a finished operation.
 *
 * @param priority the priority as submitted
 * @param outcome the outcome reported to the caller
 * @param body the outcome of the body
 * @param attempts how many times the body was started
 * @param waited the time from submission until the operation started, or until it ended if it never started
 * @param ran the time from the start of the operation to the end of the body; zero if the operation never started
 * @param failure the failure reported to the caller; null if the operation succeeded
 * @param rollbacks the rollbacks of this operation and of its successful nested operations, in execution order. A
 *     nested operation that failed has its own report.
 * @param within the id of the enclosing operation, whose execution slot this operation shared; null if it was not
 *     nested
 * @param endedAt the wall-clock time at which the operation finished
 */
public record OperationReport(
        String id,
        String name,
        Priority priority,
        OperationOutcome outcome,
        BodyOutcome body,
        int attempts,
        Duration waited,
        Duration ran,
        @Nullable Throwable failure,
        List<RollbackReport> rollbacks,
        @Nullable String within,
        Instant endedAt) {

    public OperationReport {
        rollbacks = List.copyOf(rollbacks);
    }

    /** {@return whether the body succeeded although a different outcome was reported to the caller} */
    public boolean late() {
        return body == BodyOutcome.SUCCEEDED && outcome != OperationOutcome.SUCCEEDED;
    }

    /** {@return whether any rollback failed} */
    public boolean rollbackFailed() {
        return rollbacks.stream().anyMatch(rollback -> rollback.failure() != null);
    }
}
