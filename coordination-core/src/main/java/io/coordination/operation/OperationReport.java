package io.coordination.operation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An operation that is over.
 *
 * @param priority as given
 * @param outcome what the caller was told
 * @param body what became of the body
 * @param attempts how often the body was begun
 * @param waited from the submission to the turn, or to the end if it never came
 * @param ran from the turn to the end of the body; zero if it never came
 * @param failure what the caller was told went wrong; null if it succeeded
 * @param rollbacks what was undone with this one, in that order: itself, and what had succeeded within it. An operation that failed within it
 *     has a report of its own.
 * @param within id of the operation in whose turn it ran; null if it had its own
 * @param endedAt wall clock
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

    /** {@return whether the body did its work although the caller was told otherwise} */
    public boolean late() {
        return body == BodyOutcome.SUCCEEDED && outcome != OperationOutcome.SUCCEEDED;
    }

    /** {@return whether something that was to be undone was not} */
    public boolean rollbackFailed() {
        return rollbacks.stream().anyMatch(rollback -> rollback.failure() != null);
    }
}
