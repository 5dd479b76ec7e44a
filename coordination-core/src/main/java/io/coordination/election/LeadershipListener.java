package io.coordination.election;

import org.jspecify.annotations.Nullable;

/**
 * Receives leadership changes. All methods do nothing by default.
 *
 * <p>The methods are called sequentially and in order on the callback executor. A listener may block without delaying
 * other listeners. Exceptions are logged.
 */
public interface LeadershipListener {

    /** Called when this instance has become the leader. Work started here should be stopped in {@link #revoked}. */
    default void elected(Leadership leadership) {}

    /**
     * Called when this instance has lost leadership or is stepping down. When stepping down, it releases the lease
     * after this method returns or after {@link GroupSettings#stopWithin()}.
     */
    default void revoked(Leadership leadership) {}

    /** Called when the group has a new leader or no leader. Also called on the leader itself. */
    default void changed(String group, @Nullable Leader leader) {}
}
