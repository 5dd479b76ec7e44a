package io.coordination.state;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One request in the history of an entity, whether it succeeded or failed.
 *
 * @param to the requested state; null if no transition was found
 * @param event the event as text; null if the request specified the target state
 * @param version the version of the state after the request
 * @param took the time spent in the conditions, actions and rollbacks
 * @param cause the class and message of the exception; null if there was none
 */
public record TransitionRecord<S>(
        long number,
        TransitionStatus status,
        S from,
        @Nullable S to,
        @Nullable String event,
        long version,
        Instant at,
        Duration took,
        @Nullable String cause) {}
