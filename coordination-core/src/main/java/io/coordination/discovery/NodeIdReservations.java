package io.coordination.discovery;

import java.time.Duration;

/**
 * Reserves node ids for processes that are starting and are not yet in the {@link Registry}.
 *
 * <p>Thread-safe. Calls may block for a bounded time, and may throw any unchecked exception, in which case the call may
 * still have taken effect. If several claimants request the same node id, exactly one gets it. Only the store's clock
 * is used.
 */
public interface NodeIdReservations {
    /**
     * Reserves a node id unless another claimant holds it. If this claimant already holds it, the reservation is
     * renewed.
     *
     * @param claimant 32 hexadecimal digits
     * @return the reservation after this call, which may belong to another claimant
     */
    Reservation reserve(String nodeId, String claimant, Duration lifetime);

    /** Removes the reservation if this claimant holds it. */
    void release(String nodeId, String claimant);

    /**
     * A reserved node id.
     *
     * @param until the expiry time, in microseconds on the store's clock
     */
    record Reservation(String claimant, long until) {}
}
