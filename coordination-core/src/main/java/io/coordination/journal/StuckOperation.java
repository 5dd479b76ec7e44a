package io.coordination.journal;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A durable operation whose rollback has failed, or which an instance could not read.
 *
 * @param id for {@link DurableOperations#retry} and {@link DurableOperations#resolve}
 * @param name of the outermost operation, as is the operation id
 * @param steps the names of the steps that are still to be undone, in that order
 * @param nodeId of the instance that ran it
 * @param nextTryIn zero if a try is due or running; null if only an operator starts one
 * @param isUnknown whether it waits for an instance that knows its name and can read its arguments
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
                Intent.attemptOf(root.id()),
                root.intent().name(),
                root.intent().operationId(),
                attempt.unkept().stream().map(step -> step.intent().name()).toList(),
                root.nodeId(),
                root.startedAt(),
                progress.tries(),
                attempt.hasCrashedTooOften() && attempt.isWaiting() ? null : progress.dueIn(),
                progress.problem(),
                progress.state() == Progress.State.UNKNOWN);
    }
}
