package io.coordination.journal;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A step as the journal has it.
 *
 * @param intent has no rollback once the step is undone, and no arguments once it is closed
 * @param end null if none is committed
 * @param isOwnerAlive whether the lease of {@link Progress#owner} lasts, by the clock of the database
 * @param nodeId of the instance that has begun the step
 */
public record StoredStep(
        Intent intent, @Nullable End end, Progress progress, boolean isOwnerAlive, String nodeId, Instant startedAt) {

    String id() {
        return intent.id();
    }
}
