package io.coordination.state;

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
class StateWalkTests {

    private static final int MAX_SEEDS = 100;

    @Test
    void transitionsAreAtomic() {
        long seeds = Seeds.outOf(1_000);
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = 0; seed < seeds; seed++) {
            StateWalk walk = new StateWalk(seed);
            walk.run();
            walk.counts.forEach((event, count) -> counts.merge(event, count, Long::sum));
        }
        System.out.println("state walks: " + seeds + " seeds, " + counts);
        assertThat(counts)
                .containsKeys(
                        "COMMITTED",
                        "INTERNAL",
                        "GUARD_REJECTED",
                        "GUARD_ERROR",
                        "ACTION_FAILED",
                        "TIMED_OUT",
                        "undone",
                        "nested requests");
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(MAX_SEEDS, seed -> new StateWalk(seed).run());
    }

    static Stream<Mutation> mutations() {
        return Stream.of(
                new Mutation(
                        "the state changes before the actions",
                        ".* effects remain after .*|.* is missing in .*",
                        Mutant.of(
                                StateMachine.class,
                                "if (chosen == null) {",
                                "if (chosen != null && !chosen.isInternal()) current = new VersionedState<>(chosen.to(), from.version() + 1); $0")),
                new Mutation(
                        "actions are undone in forward order",
                        ".* effects remain after .*",
                        Mutant.of(TransitionAttempt.class, "rollbacks.push(", "rollbacks.addLast(")),
                new Mutation(
                        "transitions requested by failed actions are still executed",
                        ".* a transition requested by a failed action was executed.*",
                        Mutant.of(TransitionAttempt.class, "turn.mark()", "new Thread()")),
                new Mutation(
                        "the timeout is ignored",
                        ".* although the timeout had expired",
                        Mutant.of(TransitionAttempt.class, "transition.timeout() == null", "$0 || from != null")));
    }
}
