package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.Seeds;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("integration")
class SeveralLocksWalkTests {

    /** The minimum count of each event per 100 runs of the {@link SeveralLocksWalk} simulation. */
    private static final Map<String, Long> MIN_COUNTS = Map.of(
            "completed with several keys", 1_000L,
            "lost during work", 100L,
            "store faults", 500L,
            "released after LockNotAcquiredException", 500L,
            "released after LeaseLostException", 50L,
            "released after CancellationException", 50L);

    @Test
    void callAcquiresAllKeysOrNoneUnderFaults() {
        long firstSeed = Long.getLong("walk.seed", 0);
        long seedCount = Long.getLong("walk.seed") != null ? 1 : Seeds.outOf(100);
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + seedCount; seed++) {
            SeveralLocksWalk walk = new SeveralLocksWalk(seed);
            walk.run();
            walk.counts.forEach((event, count) -> counts.merge(event, count, Long::sum));
        }
        System.out.println("walks with several locks: " + seedCount + " seeds, " + counts);
        if (seedCount > 1) {
            MIN_COUNTS.forEach((event, minimum) -> assertThat(counts.getOrDefault(event, 0L) * 100 / seedCount)
                    .as(event)
                    .isGreaterThan(minimum));
        }
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(50, seed -> new SeveralLocksWalk(seed).run());
    }

    static Stream<Mutation> mutations() {
        return Stream.of(
                new Mutation(
                        "keys are not sorted",
                        "calls wait in a cycle",
                        Mutant.of(LockSet.class, "new TreeSet<>(ORDER)", "new java.util.LinkedHashSet<>()")),
                new Mutation(
                        "a failure releases nothing",
                        "a failed call keeps a lock",
                        Mutant.of(
                                AsyncGroupAcquisition.class,
                                "Lease releasedLeases = group.releaseAll();",
                                "if (result.completeExceptionally(finalFailure)) { return; } $0")),
                new Mutation(
                        "an unused lock keeps its minimum hold",
                        "a failed call keeps a lock",
                        Mutant.of(GroupAcquisition.class, "handle.closeUnused();", "")),
                new Mutation(
                        "each key has its own deadline",
                        "a call waits past its deadline",
                        Mutant.of(GroupAcquisition.class, "waitNanos - (time.nanos() - startedAt)", "waitNanos")),
                new Mutation(
                        "a loss does not end the wait",
                        "a call waits although it has lost a lease",
                        Mutant.of(GroupAcquisition.class, "listeners.add(listener);", "")),
                new Mutation(
                        "only the first lease can be lost",
                        "losing one lease does not mark the whole group as lost",
                        Mutant.of(LeaseGroup.class, ".map(Lease::state)", ".limit(1)$0")));
    }
}
