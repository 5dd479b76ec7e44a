package io.coordination.journal;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A durable operation whose rollback has failed, or which an instance could not read.
 *
 * @param id the id to pass to {@link DurableOperations#retry} and {@link DurableOperations#resolve}
 * @param name the name of the outermost operation, to which the operation id also belongs
 * @param steps the names of the steps that remain to be rolled back, in rollback order
 * @param nodeId the node id of the instance that ran the operation
 * @param nextTryIn the time until the rollback is retried: zero if a retry is due or running, {@code null} if only an
 *     operator can trigger one
 * @param isUnknown whether the operation is waiting for an instance that knows its name and can read its arguments
 */
public record StuckOperation(
        String id,
        String name,
        String operationId,
        List<String> steps,
        String nodeId,
        Instant startedAt,
        int tries,
        @Nullable Duration nextTryIn,
        String problem,
        boolean isUnknown) {

    static StuckOperation of(StoredAttempt attempt) {
        StoredStep root = attempt.root();
        Progress progress = root.progress();
        return new StuckOperation(
                Intent.attemptIdOf(root.id()),
                root.intent().name(),
                root.intent().operationId(),
                attempt.stepsToUndo().stream().map(step -> step.intent().name()).toList(),
                root.nodeId(),
                root.startedAt(),
                progress.tries(),
                attempt.hasCrashedTooOften() && attempt.isBackingOff() ? null : progress.dueIn(),
                progress.problem(),
                progress.state() == Progress.State.UNKNOWN);
    }
}
