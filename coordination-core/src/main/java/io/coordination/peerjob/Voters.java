package io.coordination.peerjob;

import java.util.List;
import java.util.Set;

/**
 * The voters, as seen by one process.
 *
 * @param reachable the linked voters that store jobs, and this process if it is a voter
 * @param withoutStore the linked voters that do not store jobs, such as a voter that runs only the core
 */
record Voters(String self, List<String> all, Set<String> reachable, Set<String> withoutStore) {

    int quorum() {
        return all.size() / 2 + 1;
    }

    /**
     * Whether a majority exists only if the voters without a store are counted. Two instances may then contact
     * different voters.
     */
    boolean needsVotersWithoutStore() {
        return reachable.size() < quorum() && reachable.size() + withoutStore.size() >= quorum();
    }

    /**
     * Returns the node ids to send requests to. A worker stores its jobs locally while it can reach only voters
     * without a store.
     */
    Set<String> targets() {
        return reachable.isEmpty() && needsVotersWithoutStore() ? Set.of(self) : reachable;
    }

    /** The number of targets that must agree. */
    int requiredResponses() {
        return needsVotersWithoutStore() ? targets().size() : quorum();
    }
}
