package io.coordination.election;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Receives election events, for example for metrics, history or application events. All methods do nothing by default.
 *
 * <p>Methods are called sequentially, on any thread. Implementations must not block or throw.
 */
public interface ElectionObserver {

    /** Called when the phase of this instance has changed. The reason is a human-readable description. */
    default void phase(String group, Phase previous, Phase current, String reason) {}

    /** Called when the leader of the group has changed. {@code leader} is null if the group has no leader. */
    default void leader(String group, @Nullable Leader leader) {}

    /** Called when an election run by this instance has ended. */
    default void ended(String group, ElectionOutcome outcome, Duration duration) {}

    /** Called when this instance or another instance has announced the winner of an election. */
    default void decided(String group, ElectionResult result) {}

    /**
     * Called when a leader's work did not stop in time. The given numbers of calls and listeners keep running
     * concurrently with the next leader. The term serves as the fencing token for their writes.
     */
    default void notStopped(String group, Leader leader, int runningCalls, int runningListeners) {}
}
