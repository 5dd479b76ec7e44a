package io.coordination.election;

import io.coordination.ProcessId;
import java.util.List;

/**
 * The result of an election.
 *
 * @param number increases with each election of a group
 * @param candidates the candidates that responded in time, with the winner first; the maximum number is
 *     {@link #MOST_CANDIDATES}
 */
public record ElectionResult(long number, ProcessId decidedBy, ProcessId winner, List<Candidate> candidates) {

    public static final int MOST_CANDIDATES = 32;

    public ElectionResult {
        candidates = List.copyOf(candidates);
        if (candidates.isEmpty() || !candidates.get(0).process().equals(winner)) {
            throw new IllegalArgumentException("The winner " + winner + " must be the first of the candidates.");
        }
    }

    /** {@return a human-readable reason why the winner won} */
    public String reason() {
        if (candidates.size() == 1) {
            return "it was the only candidate";
        }
        Candidate first = candidates.get(0);
        Candidate second = candidates.get(1);
        if (first.priority() != second.priority()) {
            return "its priority " + first.priority() + " is the highest; the next is " + second.priority();
        }
        if (first.knowledge() != second.knowledge()) {
            return "among the candidates with priority " + first.priority() + " it had seen the most messages: "
                    + first.knowledge() + "; the runner-up had seen " + second.knowledge();
        }
        return "among the candidates with priority " + first.priority() + " and " + first.knowledge()
                + " messages it is the first by node id";
    }
}
