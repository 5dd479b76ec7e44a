package io.coordination.election;

/** The part of an instance in the leadership of one group. */
public enum Phase {
    /** Another instance leads or will lead, or nothing has begun yet. */
    FOLLOWER,
    /** The group has no leader: this instance wants the lock of the election. */
    CANDIDATE,
    /** It has the lock, and asks the other instances whether they want to lead. */
    VOTING,
    /** The winner is announced, and takes the lease. This is the phase of the winner, and of the instance that held the election. */
    DECIDED,
    LEADER,
    /** It still has the lease, and gives it up when its work has ended. */
    STEPPING_DOWN
}
