package io.coordination.election;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Receives election events, for example for metrics, history or application events. All methods do nothing by default.
 *
 * <p>Methods are called sequentially, on any thread. Implementations must not block or throw.
 */
public interface ElectionObserver {

    /** The phase of this instance has changed. The reason is a human-readable description. */
    default void phase(String group, Phase previous, Phase current, String reason) {}

    /** The leader of the group has changed. {@code leader} is null if the group has none. */
    default void leader(String group, @Nullable Leader leader) {}

    /** An election held by this instance has ended. */
    default void ended(String group, ElectionOutcome outcome, Duration duration) {}

    /** A winner was announced, by this instance or another one. */
    default void decided(String group, ElectionResult result) {}

    /**
     * A leader's work did not end in time, so the given numbers of calls and listeners keep running concurrently with
     * the next leader. The term fences their writes.
     */
    default void notStopped(String group, Leader leader, int bodies, int listeners) {}
}
