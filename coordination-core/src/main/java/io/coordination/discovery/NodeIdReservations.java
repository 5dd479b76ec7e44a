package io.coordination.discovery;

import java.time.Duration;

/**
 * Reserves node ids for processes that are starting, and are not yet in the {@link Registry}. Internal.
 *
 * <p>Threads: any. Blocking: may, for a bounded time. Failure: any unchecked exception; the call may have had its effect. Order: of
 * several claimants of one node id, exactly one gets it. Time: only the clock of the store counts.
 */
public interface NodeIdReservations {
    /**
     * Reserves a node id, unless another claimant has it. The claimant that has it renews its reservation.
     *
     * @param claimant 32 hexadecimal digits
     * @return the reservation after this call, whoever has it
     */
    Reservation reserve(String nodeId, String claimant, Duration lifetime);

    /** Removes the reservation, if this claimant has it. */
    void release(String nodeId, String claimant);

    /**
     * A reserved node id.
     *
     * @param until when it expires, in microseconds of the store's clock
     */
    record Reservation(String claimant, long until) {}
}
