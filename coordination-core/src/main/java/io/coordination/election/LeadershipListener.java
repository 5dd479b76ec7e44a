package io.coordination.election;

import org.jspecify.annotations.Nullable;

/**
 * Receives the changes of the leader. Does nothing by default.
 *
 * <p>Threads: those of the callbacks, one call after another, in order. May block without delaying others. Its exceptions are logged.
 */
public interface LeadershipListener {

    /** This instance leads from now on. Work that begins here ends in {@link #revoked}. */
    default void elected(Leadership leadership) {}

    /** This instance leads no more, or is to stop. Then it gives the lease up when this has returned, or after {@link GroupSettings#stopWithin()}. */
    default void revoked(Leadership leadership) {}

    /** The group has another leader, or none; called also on the leader itself. */
    default void changed(String group, @Nullable Leader leader) {}
}
