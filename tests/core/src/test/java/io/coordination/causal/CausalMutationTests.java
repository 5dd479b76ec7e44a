package io.coordination.causal;

import io.coordination.Mutation;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that the random simulations ({@link CausalWalk}) detect each weakened rule. {@code scripts/simulate
 * --messages --mutations} reports how many runs that takes.
 */
@Tag("mutations")
class CausalMutationTests {

    private static final int MAX_SEEDS = 60;

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(MAX_SEEDS, seed -> new CausalWalk(seed).run(CausalWalk.STEPS));
    }

    static Stream<Mutation> mutations() {
        return CausalMutations.all()
                .filter(mutation -> !mutation.rule().equals(CausalMutations.NOT_CAUSALLY_CLOSED_RULE));
    }
}
