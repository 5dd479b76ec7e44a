package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.causal.VectorClock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages exchanged about the leader of a group. Any of them may be lost, because only the lease determines the
 * leader.
 */
sealed interface ElectionMessage {

    /** Calls for candidates. The sender holds the lock of the election with this number. */
    record Call(long number) implements ElectionMessage {}

    /**
     * The response to a {@link Call}. A null priority means that the sender is not willing to lead. The load is a
     * percentage, or -1 if unknown.
     */
    record CallResponse(long number, @Nullable Integer priority, VectorClock clock, long startedAt, int load)
            implements ElectionMessage {}

    /**
     * The result of the election with this number, with the winner first. {@code endedTerm} is the term that the sender
     * has given up, or 0 if there is none.
     */
    record Decided(long number, List<Candidate> candidates, long endedTerm) implements ElectionMessage {

        ProcessId winner() {
            return candidates.get(0).process();
        }
    }

    /**
     * The sender was expected to become the leader, but will not. The number is that of the last election known to it,
     * or 0 if there was none.
     */
    record Declined(long number) implements ElectionMessage {}

    /**
     * The leader known to the sender, and whether the sender itself is willing to lead.
     *
     * @param priority null if the sender is not willing to lead
     * @param canReachLeader whether the sender is the leader or is linked to it
     * @param term the term of the latest known leader, or 0 if there was none
     * @param ageMillis the age of the information about the leader, in milliseconds
     */
    record LeaderReport(
            @Nullable Integer priority,
            boolean canReachLeader,
            @Nullable ProcessId leader,
            long term,
            long ageMillis) implements ElectionMessage {}

    /** The sender has given up its term. If {@code next} is set, that process takes over without an election. */
    record Resigned(long term, @Nullable ProcessId next) implements ElectionMessage {}
}
