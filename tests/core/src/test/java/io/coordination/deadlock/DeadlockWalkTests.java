package io.coordination.deadlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.Seeds;
import io.coordination.lock.DeadlockSearch;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@link DeadlockWalk}, a randomized simulation, with many seeds. {@code -Dwalk.seeds=N} sets the number of seeds,
 * and {@code -Dwalk.seed=N} runs a single seed.
 */
@Tag("integration")
class DeadlockWalkTests {

    private static final int SEEDS = Seeds.outOf(200);

    @Test
    void eachDeadlockIsBrokenWithExactlyOneVictim() {
        Long singleSeed = Long.getLong("walk.seed");
        if (singleSeed != null) {
            new DeadlockWalk(singleSeed).run();
            return;
        }
        List<int[]> counts = LongStream.range(0, SEEDS)
                .mapToObj(seed -> new DeadlockWalk(seed).run())
                .map(walk -> new int[] {walk.victims, walk.victimsInvolvingPermits, walk.abandonedWaits})
                .toList();

        assertThat(counts.stream().mapToInt(walkCounts -> walkCounts[0]).sum())
                .as("victims")
                .isGreaterThan(SEEDS);
        assertThat(counts.stream().mapToInt(walkCounts -> walkCounts[1]).sum())
                .as("victims of deadlocks that involve permits")
                .isGreaterThan(SEEDS / 20);
        assertThat(counts.stream().mapToInt(walkCounts -> walkCounts[2]).sum())
                .as("abandoned waits")
                .isGreaterThan(SEEDS);
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(1_000, seed -> new DeadlockWalk(seed).run());
    }

    static Stream<Mutation> mutations() {
        return Stream.of(
                new Mutation(
                        "a deadlock needs no confirmation",
                        "a victim was never deadlocked",
                        Mutant.of(KnownHolds.class, "return oldestRequestRound > allKnownRound;", "return true;")),
                new Mutation(
                        "each instance chooses its own victim",
                        "a deadlock has a second victim",
                        Mutant.of(
                                DeadlockSearch.class,
                                "Wait victim =",
                                "Wait victim = member.wait != null ? member.wait : ")),
                new Mutation(
                        "only a new long wait starts a round",
                        "a deadlock was not broken",
                        Mutant.of(
                                DeadlockDetector.class,
                                "localWaits.isEmpty() ? Alarm.NEVER : now + ROUND_INTERVAL_NANOS",
                                "Alarm.NEVER")));
    }
}
