package io.coordination.peerjob;

import java.util.List;
import java.util.Set;

/**
 * The voters, as one process sees them.
 *
 * @param reachable the linked voters that keep jobs, and this process if it is a voter
 * @param outdated the linked voters that keep no jobs, such as those of release 0.2
 */
record Voters(String self, List<String> all, Set<String> reachable, Set<String> outdated) {

    int quorum() {
        return all.size() / 2 + 1;
    }

    /** Whether there is a majority only with outdated voters. Two instances may then ask different voters. */
    boolean dependsOnOutdated() {
        return reachable.size() < quorum() && reachable.size() + outdated.size() >= quorum();
    }

    /** The nodes to ask. A worker keeps its jobs itself while it has only outdated voters. */
    Set<String> targets() {
        return reachable.isEmpty() && dependsOnOutdated() ? Set.of(self) : reachable;
    }

    /** The number of targets that must agree. */
    int needed() {
        return dependsOnOutdated() ? targets().size() : quorum();
    }
}
