package io.coordination.lock;

import io.coordination.ProcessId;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The status of one resource, as this instance sees it.
 *
 * @param held null if this instance only waits
 * @param waiting how many acquisitions of this instance wait
 * @param heldElsewhere the last known holder, for people; null if unknown or held here
 * @param elsewhere the same as values; null as well if the store does not tell
 */
public record LockStatus(
        Resource resource,
        @Nullable Held held,
        int waiting,
        @Nullable String heldElsewhere,
        @Nullable Elsewhere elsewhere) {

    public LockStatus(Resource resource, @Nullable Held held, int waiting, @Nullable String heldElsewhere) {
        this(resource, held, waiting, heldElsewhere, null);
    }

    /** A lease held by another process, with the first token of its grant. */
    public record Elsewhere(ProcessId process, FencingToken token) {

        /** Reads what a store has kept; the process is its {@link ProcessId#toString()}. Returns null if it cannot be read. */
        public static @Nullable Elsewhere read(String process, long tokenBase) {
            try {
                return new Elsewhere(ProcessId.parse(process), FencingToken.of(tokenBase, 0));
            } catch (IllegalArgumentException | ArithmeticException unreadable) {
                return null;
            }
        }
    }

    /** A lease held by this instance since this wall clock time. {@code remaining} is the time left without a further renewal. The state is
     * {@code RELEASED} while only the minimum hold remains. */
    public record Held(
            Holder holder, FencingToken token, Instant since, Duration heldFor, Duration remaining, LeaseState state) {}
}
