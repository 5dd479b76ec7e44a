package io.coordination.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.test.simulation.PeerSimulation;
import io.coordination.test.simulation.SimulationViolation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PeerSimulationTests {

    private static final int SEEDS = 200;

    /**
     * Conditions outside the guarantees that occur in some runs. The writes that a fenced register accepts are checked
     * in those runs too.
     */
    private static final List<String> EXEMPTIONS =
            List.of("CLOCK_RATES", "WALL_CLOCKS", "BOTH_CLOCKS_LIE", "TWO_LIVE_PROCESSES", "FRESH_WITH_SURVIVOR");

    @Test
    void faultsPreserveExclusionAndAllWaitersAreServed() {
        Map<String, Integer> counts = new TreeMap<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            PeerSimulation simulation = new PeerSimulation(seed, false);
            try {
                simulation.run();
            } catch (SimulationViolation violation) {
                throw new AssertionError(
                        "seed " + seed + ": " + violation.getMessage() + "\n" + traceOf(seed), violation);
            }
            simulation.counts().forEach((event, count) -> counts.merge(event, count, Integer::sum));
        }
        System.out.println(counts);
        assertThat(counts.get("grants")).isGreaterThan(SEEDS * 20);
        assertThat(counts.get("crashes")).isGreaterThan(SEEDS);
        assertThat(counts.get("lost")).isGreaterThan(SEEDS / 10);
        assertThat(counts.get("rollouts")).isGreaterThan(SEEDS / 10);
        assertThat(counts.get("data directories lost")).isGreaterThan(SEEDS / 10);
        assertThat(counts.get("started twice")).isGreaterThan(SEEDS / 10);
        assertThat(counts.get("writes fenced off")).isGreaterThan(SEEDS);
        for (String injected : EXEMPTIONS) {
            assertThat(counts.get("runs with " + injected)).as(injected).isPositive();
        }
    }

    @Test
    void sameSeedProducesTheSameTrace() {
        for (long seed = 0; seed < 3; seed++) {
            assertThat(traceOf(seed)).isNotEmpty().isEqualTo(traceOf(seed));
        }
    }

    private static String traceOf(long seed) {
        PeerSimulation simulation = new PeerSimulation(seed, true);
        try {
            simulation.run();
        } catch (SimulationViolation violation) {
            return simulation.trace() + violation.getMessage();
        }
        return simulation.trace();
    }
}
