package io.coordination.peerjob;

import java.util.List;
import java.util.Set;

/**
 * The voters, as seen by one process.
 *
 * @param reachable the linked voters that store jobs, and this process if it is a voter
 * @param outdated the linked voters that do not store jobs, such as those of release 0.2
 */
record Voters(String self, List<String> all, Set<String> reachable, Set<String> outdated) {

    int quorum() {
        return all.size() / 2 + 1;
    }

    /**
     * Whether a majority exists only if outdated voters are counted. Two instances may then contact different voters.
     */
    boolean isDependentOnOutdatedVoters() {
        return reachable.size() < quorum() && reachable.size() + outdated.size() >= quorum();
    }

    /**
     * Returns the node ids to send requests to. A worker stores its jobs locally while it can reach only outdated
     * voters.
     */
    Set<String> targets() {
        return reachable.isEmpty() && isDependentOnOutdatedVoters() ? Set.of(self) : reachable;
    }

    /** The number of targets that must agree. */
    int requiredResponses() {
        return isDependentOnOutdatedVoters() ? targets().size() : quorum();
    }
}
