package io.coordination.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.peer.ExplorationSettings.WeakenedRule;
import io.coordination.peer.Explorer.Reduction;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Explores every state within narrow bounds. {@code scripts/simulate --explore} uses wider bounds.
 *
 * <p>It has three voters and two requesters, and does not cover repeated restarts, many requests or different clocks.
 */
class ExploreTests {

    private static final ExplorationBounds NO_TICKS = new ExplorationBounds(1, 1, 0, 2, 0, Recovery.Mode.WAIT);

    /** Bounds in which a lease expires, and a restarted voter rejoins, after a single tick. */
    private static final ExplorationBounds SHORT_LEASE = new ExplorationBounds(1, 1, 1, 1, 1, Recovery.Mode.WAIT);

    @Test
    @Tag("system")
    void noViolationWhenVotersRecoverByWaiting() {
        ExplorationResult result = explore(ExplorationSettings.RECOVERY_BY_WAITING, Reduction.ALL);
        assertThat(result.holding()).isGreaterThan(500);
        assertThat(result.handOvers()).isGreaterThan(200);
    }

    @Test
    @Tag("system")
    void noViolationWhenVoterRecoversByReading() {
        ExplorationResult result = explore(ExplorationSettings.RECOVERY_BY_READING, Reduction.ALL);
        assertThat(result.holding()).isGreaterThan(500);
        assertThat(result.rejoined()).isGreaterThan(100);
    }

    @Test
    @Tag("system")
    void noViolationAfterLeasesExpireAndVotersRejoin() {
        ExplorationResult result =
                explore(ExplorationSettings.RECOVERY_BY_WAITING.withSends(1).withTicks(2), Reduction.ALL);
        assertThat(result.ended()).isGreaterThan(20);
        assertThat(result.handOvers()).isGreaterThan(50);
        assertThat(result.rejoined()).isGreaterThan(10);
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("weakened")
    void mutationIsDetected(WeakenedRule weakened) {
        ExplorationResult result =
                weakened.mutation().mutant().run(() -> new Explorer(weakened.bounds(), Reduction.ALL).run());
        assertThat(result.violation()).isNotNull().matches(weakened.mutation().expected());
        assertThat(result.path()).anyMatch(step -> step.contains("Grant"));
    }

    static List<WeakenedRule> weakened() {
        return ExplorationSettings.weakened();
    }

    /**
     * Compares which requester can hold which token at which time, and which pairs of requester states are reachable.
     */
    @Test
    @Tag("system")
    void stateSetsMatchExhaustiveEnumeration() {
        ExhaustiveExplorer exhaustive = new ExhaustiveExplorer(NO_TICKS);
        exhaustive.run();
        ExplorationResult result = explore(NO_TICKS, Reduction.NONE);
        assertThat(result.pairs()).isEqualTo(exhaustive.pairs());
        assertThat(result.seen()).isEqualTo(exhaustive.seen());
    }

    @Test
    @Tag("soak")
    void reductionsPreserveAllObservableStates() {
        for (ExplorationBounds bounds :
                List.of(SHORT_LEASE, SHORT_LEASE.withTicks(0).withRecoveryMode(Recovery.Mode.READ_OR_WAIT))) {
            ExplorationResult full = explore(bounds, Reduction.NONE);
            for (Reduction reduction : List.of(Reduction.SILENT, Reduction.ALL)) {
                ExplorationResult reduced = explore(bounds, reduction);
                assertThat(reduced.rows()).isLessThan(full.rows() / 10);
                assertThat(reduced.seen()).isEqualTo(full.seen());
            }
        }
    }

    private static ExplorationResult explore(ExplorationBounds bounds, Reduction reduction) {
        Explorer explorer = new Explorer(bounds, reduction);
        ExplorationResult result = explorer.run();
        assertThat(result.violation())
                .as(() -> String.join("\n", result.path()))
                .isNull();
        assertThat(result.complete()).isTrue();
        assertEqualDigestsBehaveEqually(explorer);
        return result;
    }

    private static void assertEqualDigestsBehaveEqually(Explorer explorer) {
        assertThat(explorer.verifyDigests()).as("steps compared").isGreaterThan(500);
    }
}
