package io.coordination.operation;

import io.coordination.Mutation;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that {@link TurnWalk} detects each mutation, that is, each deliberately weakened rule of the executor. */
class TurnMutationTests {

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void weakenedRuleIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(TurnWalkTests.SEEDS, seed -> new TurnWalk(seed, new TreeMap<>(), false).run());
    }

    static Stream<Mutation> mutations() {
        return TurnMutations.all();
    }
}
