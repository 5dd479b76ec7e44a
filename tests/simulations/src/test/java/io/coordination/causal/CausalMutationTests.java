package io.coordination.causal;

import io.coordination.Mutation;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the walks find when a rule is weakened. {@code scripts/simulate --messages --mutations} says how many it takes. */
class CausalMutationTests {

    private static final int MOST = 60;

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void aWeakenedRuleIsNoticed(Mutation mutation) {
        mutation.assertNoticedWithin(MOST, seed -> new CausalWalk(seed).run(CausalWalk.STEPS));
    }

    static Stream<Mutation> mutations() {
        return CausalMutations.all().filter(mutation -> !mutation.rule().equals(CausalMutations.NOT_CLOSED));
    }
}
