package io.coordination.election;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.election.ElectionWalk.InjectedDefect;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that {@link ElectionWalk}, a randomized simulation, detects each mutation, that is, each deliberately
 * weakened rule.
 */
@Tag("mutations")
class ElectionMutationTests {

    private static final int MAX_SEEDS = 200;

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation, InjectedDefect defect) {
        mutation.assertDetectedWithin(MAX_SEEDS, seed -> new ElectionWalk(seed, defect).run());
    }

    static Stream<Arguments> mutations() {
        return Stream.of(
                Arguments.of(
                        new Mutation(
                                "the vector clock takes precedence over priority",
                                ".* won instead of .*",
                                Mutant.of(
                                        Ballot.class,
                                        "sort(CANDIDATE_ORDER)",
                                        "sort(Comparator.comparingLong(Candidate::knowledge).reversed().thenComparing(Candidate::process))")),
                        InjectedDefect.NONE),
                Arguments.of(
                        new Mutation("an election needs no lock", ".* has two winners: .*", Mutant.NONE),
                        new InjectedDefect("election", Duration.ofSeconds(30))),
                Arguments.of(
                        new Mutation(
                                "a winner needs no lease",
                                ".* (lead at the same time|leads with term .* after .*)",
                                Mutant.NONE),
                        new InjectedDefect("leader", Duration.ofSeconds(30))),
                Arguments.of(
                        new Mutation(
                                "reports of an earlier leader are accepted",
                                ".* shows a leader of term .* after term .*",
                                Mutant.of(
                                        GroupView.class,
                                        "leaderTerm < term || leaderTerm == term &&",
                                        "leaderTerm == term &&")),
                        InjectedDefect.NONE),
                Arguments.of(
                        new Mutation(
                                "a leader steps down before its work has ended",
                                ".* leads before the work of .* has ended.*",
                                Mutant.NONE),
                        new InjectedDefect("", Duration.ZERO)),
                Arguments.of(
                        new Mutation(
                                "a winner without the store wins the next election too",
                                ".* there is no leader .* after the last fault",
                                Mutant.of(
                                                Election.class,
                                                "if (view.isAlone() || lateWinner != null ||",
                                                "backoff.reserve(null, now); if (view.isAlone() ||")
                                        .and(Election.class, "isWilling && !probe.hasFailed()", "isWilling")),
                        InjectedDefect.NONE),
                Arguments.of(
                        new Mutation(
                                "an election lock whose holder is silent blocks the group",
                                ".* there is no leader .* after the last fault",
                                Mutant.of(Election.class, "void onLockBusy() {", "$0 onLockLost();")),
                        InjectedDefect.NONE),
                Arguments.of(
                        new Mutation(
                                "a process requests the lease although the store does not answer it",
                                ".* there is no leader .* after the last fault",
                                Mutant.of(Election.class, "isAnswered && isAwaitingProbe", "isAwaitingProbe")),
                        InjectedDefect.NONE),
                Arguments.of(
                        new Mutation(
                                "the pause after a failed election outlasts a lease",
                                ".* there is no leader .* after the last fault",
                                Mutant.of(
                                        ElectionBackoff.class,
                                        "endAt(now + PAUSE_AFTER_FAILURE_NANOS)",
                                        "endAt(now + 2 * leaseNanos)")),
                        InjectedDefect.NONE),
                Arguments.of(
                        new Mutation(
                                "a winner that is shutting down acquires the lease",
                                ".* becomes the leader while it is shutting down",
                                Mutant.of(Election.class, "if (mayLead) {", "if (true) {")),
                        InjectedDefect.NONE));
    }
}
