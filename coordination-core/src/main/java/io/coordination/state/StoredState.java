package io.coordination.state;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A shared state as its store keeps it.
 *
 * @param state as text
 * @param version how often it has changed
 * @param token the largest fencing token under which it was changed; 0 if none was
 * @param transition the id of the change that led to this version
 * @param stamp another one after each write: who writes says which one is to be there
 * @param definition a digest of the definition by which it was changed
 * @param pending what an instance is about to do; null if nothing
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

    /** A change whose actions have begun. If the time that is left is not positive, the instance that began them counts as dead. */
    public record Pending(String to, Duration left) {

        boolean isOver() {
            return left.isNegative() || left.isZero();
        }
    }
}
