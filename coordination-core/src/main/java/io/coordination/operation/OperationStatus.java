package io.coordination.operation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of an unfinished operation.
 *
 * @param key the key of the operation; null if it has none
 * @param priority the effective priority: the highest of its own priority and those of the operations that depend on it
 * @param submittedAt the wall-clock time of submission
 * @param waited the time from submission until the operation started, or until now if it has not started
 * @param ran the time since the operation started; zero if it has not started
 * @param waitsFor the ids of the operations that must finish first; at most {@value #MOST_SHOWN}
 * @param thread the thread that runs the body; null if there is none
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

    /** The maximum number of ids listed in {@link #waitsFor()}. */
    public static final int MOST_SHOWN = 20;

    public OperationStatus {
        waitsFor = List.copyOf(waitsFor);
    }
}
