package io.coordination.operation;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A rollback that is over. Id and name are those of the operation that was undone.
 *
 * @param attempts how often it was tried; 0 if it could not be, for want of a lease
 * @param took with all attempts
 * @param timedOut whether it did not end in time
 * @param failure why it failed; null if it did not
 * @param again an operation that repeats the rollback, with its key, lock and surroundings; null if it has not failed, or is durable
 * @param isDurable whether the journal of durable operations repeats the rollback until it succeeds
 * @param recoveredFrom the node id of the instance that left the operation open in the journal; null if the rollback ran as part of the call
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

    /** Reports a rollback of an operation that is not durable. */
    public RollbackReport(
            String id,
            String name,
            int attempts,
            Duration took,
            boolean timedOut,
            @Nullable Throwable failure,
            @Nullable Operation<?> again) {
        this(id, name, attempts, took, timedOut, failure, again, false, null);
    }

    /** Reports a rollback that is not to be repeated. */
    public RollbackReport(
            String id, String name, int attempts, Duration took, boolean timedOut, @Nullable Throwable failure) {
        this(id, name, attempts, took, timedOut, failure, null);
    }
}
