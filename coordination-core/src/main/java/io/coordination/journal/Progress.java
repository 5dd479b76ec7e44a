package io.coordination.journal;

import java.time.Duration;

/**
 * The part of a root that changes while the attempt is recovered.
 *
 * @param owner the process that runs or undoes the attempt; empty if any may take it
 * @param tries how often an instance has begun to undo it
 * @param crashes how many of the last tries have reported no end
 * @param problem why it is stuck; empty if it is not
 * @param dueIn the time until the next try; zero if that is due
 */
public record Progress(State state, String owner, int tries, int crashes, String problem, Duration dueIn) {

    /** The kinds of rows. */
    public enum State {
        /** The root of an attempt that runs, or waits for its rollback. */
        OPEN,
        /** As {@link #OPEN}, and an instance could not read it. */
        UNKNOWN,
        /** A further step of an open attempt. */
        NESTED,
        /** Kept until the end of the retention. */
        CLOSED
    }

    boolean isDue() {
        return dueIn.isZero();
    }

    /** A try is counted before it begins, as it may kill its process. */
    Progress claimedBy(String claimant) {
        return new Progress(State.OPEN, claimant, tries + 1, crashes + 1, problem, Duration.ZERO);
    }

    /** Any instance may try after the pause. */
    Progress released(String reason, Duration pause) {
        return new Progress(State.OPEN, "", tries, 0, reason, pause);
    }

    /** The owner stays. */
    Progress delayed(String reason, Duration pause) {
        return new Progress(state, owner, tries, crashes, reason, pause);
    }

    Progress counted() {
        return new Progress(state, owner, tries + 1, crashes, problem, dueIn);
    }

    Progress unknown(String reason) {
        return new Progress(State.UNKNOWN, owner, tries, crashes, reason, dueIn);
    }

    /** An operator wants a try now. */
    Progress retried() {
        return new Progress(State.OPEN, owner, tries, 0, problem, Duration.ZERO);
    }
}
