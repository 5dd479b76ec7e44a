package io.coordination.operation;

import io.coordination.Internal;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The report of a finished rollback. The id and name identify the operation that was rolled back.
 *
 * @param attempts the number of attempts; 0 if the rollback could not run because no lease was acquired
 * @param took the total duration of all attempts
 * @param timedOut whether the rollback timed out
 * @param failure the cause of the failure; null if the rollback succeeded
 * @param again the retry operation, which can be submitted to run the rollback again with the same key, lock and
 *     context; null if the rollback succeeded or is durable
 * @param isDurable whether the journal of durable operations retries the rollback until it succeeds
 * @param recoveredFrom the node id of the instance that left the operation open in the journal; null if the rollback
 *     ran as part of the call
 */
public record RollbackReport(
        String id,
        String name,
        int attempts,
        Duration took,
        boolean timedOut,
        @Nullable Throwable failure,
        @Nullable Operation<?> again,
        boolean isDurable,
        @Nullable String recoveredFrom) {

    /**
     * Runs the action once {@link #again} has succeeded.
     *
     * @hidden
     */
    @Internal
    public void onRetrySucceeded(Runnable action) {
        if (again != null && again.body instanceof CompletionStage<?> retry) {
            Object unused = retry.thenRun(action);
        }
    }
}
