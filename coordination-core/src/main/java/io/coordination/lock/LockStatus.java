package io.coordination.lock;

import io.coordination.ProcessId;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The status of one resource, as seen by this instance.
 *
 * @param held null if this instance is only waiting
 * @param waiting the number of waiting acquisitions on this instance
 * @param heldElsewhere a description of the last known holder; null if the holder is unknown or is this instance
 * @param elsewhere the same holder in structured form; also null if the store does not report it
 */
public record LockStatus(
        Resource resource,
        @Nullable Held held,
        int waiting,
        @Nullable String heldElsewhere,
        @Nullable Elsewhere elsewhere) {

    /** A lease held by another process, with the first fencing token of its grant. */
    public record Elsewhere(ProcessId process, FencingToken token) {

        /**
         * Parses the values kept by a store, where the process is in the form of {@link ProcessId#toString()}. Returns
         * null if they are invalid.
         */
        public static @Nullable Elsewhere read(String process, long tokenBase) {
            try {
                return new Elsewhere(ProcessId.parse(process), FencingToken.of(tokenBase, 0));
            } catch (IllegalArgumentException | ArithmeticException unreadable) {
                return null;
            }
        }
    }

    /**
     * A lease held by this instance. {@code since} is a wall clock time, and {@code remaining} is the time left without
     * a further renewal. The state is {@code RELEASED} while only the minimum hold remains.
     */
    public record Held(
            Holder holder, FencingToken token, Instant since, Duration heldFor, Duration remaining, LeaseState state) {}
}
