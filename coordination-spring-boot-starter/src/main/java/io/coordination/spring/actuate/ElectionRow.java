package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.election.Candidate;
import io.coordination.election.ElectionResult;
import io.coordination.election.GroupStatus;
import io.coordination.election.Leader;
import io.coordination.spring.internal.monitoring.ReportText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader of a group and its last election, as listed in {@link CoordinationReport}.
 *
 * @param leader absent if the group has no leader
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ElectionRow(
        String group,
        String phase,
        int priority,
        boolean mayLead,
        @Nullable String leader,
        @Nullable String term,
        @IsoText Duration unchangedFor,
        @Nullable Last last) {

    /**
     * The result of an election.
     *
     * @param candidates the instances that responded in time, starting with the winner
     */
    public record Last(String number, String decidedBy, String winner, String reason, List<CandidateRow> candidates) {}

    /**
     * A candidate in an election.
     *
     * @param knowledge the number of messages that the candidate had received
     * @param load the load of the candidate's machine in percent; -1 if unknown
     */
    public record CandidateRow(
            String process,
            int priority,
            long knowledge,
            @IsoText Instant startedAt,
            int load) {

        static CandidateRow of(Candidate candidate) {
            return new CandidateRow(
                    candidate.process().toString(),
                    candidate.priority(),
                    candidate.knowledge(),
                    candidate.startedAt(),
                    candidate.load());
        }
    }

    static ElectionRow of(GroupStatus status) {
        Leader leader = status.leader();
        return new ElectionRow(
                status.group(),
                ReportText.of(status.phase()),
                status.settings().priority(),
                status.settings().mayLead(),
                leader == null ? null : leader.process().toString(),
                leader == null ? null : leader.term().toString(),
                status.unchangedFor(),
                status.last() == null ? null : last(status.last()));
    }

    private static Last last(ElectionResult result) {
        return new Last(
                Long.toString(result.number()),
                result.decidedBy().toString(),
                result.winner().toString(),
                result.reason(),
                result.candidates().stream().map(CandidateRow::of).toList());
    }

    static String describeLeader(GroupStatus status) {
        Leader leader = status.leader();
        return leader == null
                ? "no leader for " + status.unchangedFor().toSeconds() + " s"
                : leader.process() + " with term " + leader.term();
    }
}
