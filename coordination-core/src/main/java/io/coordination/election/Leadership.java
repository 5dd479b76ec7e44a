package io.coordination.election;

import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;

/**
 * A period during which this instance leads a group. It can end while work is running, so send {@link #term()} with
 * each write to allow late writes to be rejected.
 *
 * <p>Thread-safe and non-blocking.
 */
public interface Leadership {

    String group();

    /** {@return the fencing token of the lease, which is higher than that of any earlier leader} */
    FencingToken term();

    /**
     * {@return whether this instance is still the leader and is not stepping down} The check uses only the local clocks
     * and does not contact other instances.
     */
    boolean isHeld();

    /** Throws {@link NotLeaderException} unless {@link #isHeld()}. */
    void ensureHeld();

    /**
     * {@return the lease on the lock {@code leader} with the key {@code <group>}} Only the coordinator may close it.
     */
    Lease lease();
}
