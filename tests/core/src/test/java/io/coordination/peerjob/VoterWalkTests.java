package io.coordination.peerjob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("integration")
class VoterWalkTests {

    private static final String LOST_UPDATE = "two writers.*|a stale read.*|a confirmed change is lost";

    @Test
    void concurrentUpdatesAreNeverLost() {
        Long fixedSeed = Long.getLong("walk.seed");
        List<VoterWalk> walks = new ArrayList<>();
        (fixedSeed == null ? LongStream.range(0, Seeds.outOf(200)) : LongStream.of(fixedSeed))
                .forEach(seed -> assertThatCode(() -> walks.add(new VoterWalk(seed).run()))
                        .as("seed %d", seed)
                        .doesNotThrowAnyException());

        assertThat(walks.stream().mapToInt(walk -> walk.writtenChanges.size()).sum())
                .isGreaterThan(3 * walks.size());
        assertThat(walks.stream().mapToInt(walk -> walk.rejectedChanges.size()).sum())
                .isGreaterThan(3 * walks.size());
        assertThat(walks.stream().mapToInt(walk -> walk.restarts).sum()).isGreaterThan(3 * walks.size());
    }

    static Stream<Mutation> mutations() {
        return Stream.of(
                new Mutation(
                        "a ballot is promised twice",
                        LOST_UPDATE,
                        Mutant.of(
                                Replica.class,
                                "requested.promised() > stored.promised()",
                                "requested.promised() >= stored.promised()")),
                new Mutation(
                        "a voter breaks its promise",
                        LOST_UPDATE,
                        Mutant.of(
                                Replica.class,
                                "requested.accepted() >= stored.promised()",
                                "requested.accepted() >= stored.accepted()")),
                new Mutation(
                        "a voter responds before it has recovered",
                        LOST_UPDATE,
                        Mutant.of(JobNode.class, "recovery.isDone() &&", "")),
                new Mutation(
                        "the response of a replaced voter is counted",
                        LOST_UPDATE,
                        Mutant.of(
                                JobNode.class,
                                "return voter.incarnation() <",
                                "return false && voter.incarnation() <")),
                new Mutation(
                        "a writer does not find its interrupted change",
                        "a refused change was written",
                        Mutant.of(Proposal.class, "writes.stream().anyMatch(", "writes.stream().limit(1).anyMatch(")));
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(2_000, seed -> new VoterWalk(seed).run());
    }

    @Tag("mutations")
    @Test
    void targetedTestDetectsCopiedContentMutation() {
        Mutant mutant = Mutant.of(Proposal.class, "&& job.promised() == job.accepted()", "");
        new Mutation("copied content counts as chosen", "a read returned content that was not chosen", mutant)
                .assertDetectedWithin(1, seed -> new ProposalTests().copiedContentDoesNotCountAsChosen());
    }
}
