package io.coordination.peer;

/** Whether a process of the group may vote. */
public enum PeerState {
    /** The process's vote does not count yet, and it makes no requests. */
    RECOVERING,
    /** The process may make requests, and its vote counts if it is a voter. */
    READY,
    /**
     * A newer process with the same node id was detected. This process holds no leases, and sends no messages until it
     * is closed.
     */
    SUPERSEDED
}
