package io.coordination.operation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of an operation that is not over.
 *
 * @param key null if none
 * @param priority the one in force: that of the most urgent operation that depends on it, if higher than its own
 * @param submittedAt wall clock
 * @param waited from the submission to the turn, or to now
 * @param ran from the turn to now; zero if it has not come
 * @param waitsFor ids of operations that have to end first; at most {@value #MOST_SHOWN}
 * @param thread on which the body runs; null if on none
 */
public record OperationStatus(
        String id,
        String name,
        @Nullable String key,
        Priority priority,
        OperationState state,
        Instant submittedAt,
        Duration waited,
        Duration ran,
        List<String> waitsFor,
        @Nullable String thread) {

    /** How many ids of operations that have to end first are told. */
    public static final int MOST_SHOWN = 20;

    public OperationStatus {
        waitsFor = List.copyOf(waitsFor);
    }
}
