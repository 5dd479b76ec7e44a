package io.coordination.peerjob;

import java.util.List;
import java.util.Set;

/**
 * The voters, as seen by one process.
 *
 * @param reachable the linked voters, and this process if it is a voter
 */
record Voters(List<String> all, Set<String> reachable) {

    int quorum() {
        return all.size() / 2 + 1;
    }
}
