package io.coordination.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.peer.WalkSearch.Violation;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that the {@linkplain PeerWalk random walks} detect each weakened protocol rule. Rarely detected mutations
 * are run by {@code scripts/simulate --mutations}.
 */
@Tag("mutations")
class PeerMutationTests {

    @ParameterizedTest(name = "{0}")
    @MethodSource("common")
    void mutationIsDetected(Mutation mutation) {
        Violation violation = mutation.mutant()
                .run(() -> WalkSearch.search(
                        0, PeerWalkTests.SEEDS, mutation.setting(), mutation.healInterval(), new TreeMap<>()));
        assertThat(violation).as("the violation caused by the mutation").isNotNull();
        assertThat(violation.message()).matches(mutation.expected());
    }

    /** The build runs no walks for the rare mutations, so this test checks that they still apply to the code. */
    @Test
    void rareMutationsStillApplyToTheCode() {
        assertThat(Mutations.all().filter(Mutation::isRare))
                .isNotEmpty()
                .allMatch(mutation -> mutation.mutant().run(() -> true));
    }

    static Stream<Mutation> common() {
        return Mutations.all().filter(mutation -> !mutation.isRare());
    }
}
