package io.coordination.election;

/** The role of an instance in the leadership of one group. */
public enum Phase {
    /** Another instance is or will be the leader, or this instance has not started yet. */
    FOLLOWER,
    /** The group has no leader, and this instance is trying to acquire the election lock. */
    CANDIDATE,
    /** This instance holds the election lock and is asking the other instances whether they are candidates. */
    VOTING,
    /**
     * The winner has been announced and is acquiring the lease. Applies to the winner and to the instance that ran the
     * election.
     */
    DECIDED,
    LEADER,
    /** This instance still holds the lease, and releases it when its work has finished. */
    STEPPING_DOWN
}
