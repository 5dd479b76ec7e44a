package io.coordination.operation;

import io.coordination.Mutation;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that {@link OperationWalk}, the random simulation of the executor, detects each mutation (a deliberately
 * weakened rule).
 */
@Tag("mutations")
class OperationMutationTests {

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(
                OperationWalkTests.ALL_SEEDS, seed -> new OperationWalk(seed, new TreeMap<>(), false).run());
    }

    static Stream<Mutation> mutations() {
        return OperationMutations.all();
    }
}
