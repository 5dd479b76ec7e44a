package io.coordination.election;

/** The outcome of an election, as seen by the instance that ran it. */
public enum ElectionOutcome {
    /** The winner became the leader. */
    ELECTED,
    /** Another instance was already the leader. */
    LED_ALREADY,
    /** No instance was willing to lead. */
    NO_CANDIDATE,
    /** The winner did not acquire the lease. */
    NOT_TAKEN,
    /** The election lock was lost before the election ended. */
    LOCK_LOST
}
