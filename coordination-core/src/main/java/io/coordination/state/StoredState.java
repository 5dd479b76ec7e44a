package io.coordination.state;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A shared state as persisted in its store.
 *
 * @param state the state as text
 * @param version the number of times the state has changed
 * @param token the largest fencing token under which it was changed; 0 if there is none
 * @param transition the id of the change that produced this version
 * @param stamp a value that changes with each write; a writer specifies the stamp it expects
 * @param definition a digest of the definition used for the change
 * @param pending the change that an instance has begun; null if there is none
 */
public record StoredState(
        String state,
        long version,
        long token,
        String transition,
        String stamp,
        String definition,
        @Nullable Pending pending) {

    public StoredState {
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(stamp, "stamp");
    }

    /**
     * A change whose actions have begun.
     *
     * @param to the target state
     * @param left the remaining time; once it has elapsed, the instance that began the actions is considered dead
     */
    public record Pending(String to, Duration left) {

        boolean isExpired() {
            return !left.isPositive();
        }
    }
}
