package io.coordination.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.test.simulation.PeerSimulation;
import io.coordination.test.simulation.SimulationViolation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PeerSimulationTests {

    private static final int SEED_COUNT = 200;

    /**
     * Conditions under which mutual exclusion is not guaranteed, and which occur in some runs. Writes protected by
     * fencing tokens are still checked in those runs.
     */
    private static final List<String> EXEMPTIONS =
            List.of("CLOCK_RATES", "WALL_CLOCKS", "BOTH_CLOCKS_LIE", "TWO_LIVE_PROCESSES", "FRESH_WITH_SURVIVOR");

    @Test
    void mutualExclusionAndLivenessHoldUnderFaults() {
        Map<String, Integer> counts = new TreeMap<>();
        for (long seed = 0; seed < SEED_COUNT; seed++) {
            PeerSimulation simulation = new PeerSimulation(seed, false);
            try {
                simulation.run();
            } catch (SimulationViolation violation) {
                throw new AssertionError(
                        "seed " + seed + ": " + violation.getMessage() + "\n" + runAndTrace(seed), violation);
            }
            simulation.counts().forEach((event, count) -> counts.merge(event, count, Integer::sum));
        }
        System.out.println(counts);
        assertThat(counts.get("grants")).isGreaterThan(SEED_COUNT * 20);
        assertThat(counts.get("crashes")).isGreaterThan(SEED_COUNT);
        assertThat(counts.get("lost")).isGreaterThan(SEED_COUNT / 10);
        assertThat(counts.get("rollouts")).isGreaterThan(SEED_COUNT / 10);
        assertThat(counts.get("data directories lost")).isGreaterThan(SEED_COUNT / 10);
        assertThat(counts.get("started twice")).isGreaterThan(SEED_COUNT / 10);
        assertThat(counts.get("writes fenced off")).isGreaterThan(SEED_COUNT);
        for (String exemption : EXEMPTIONS) {
            assertThat(counts.get("runs with " + exemption)).as(exemption).isPositive();
        }
    }

    @Test
    void sameSeedProducesTheSameTrace() {
        for (long seed = 0; seed < 3; seed++) {
            assertThat(runAndTrace(seed)).isNotEmpty().isEqualTo(runAndTrace(seed));
        }
    }

    private static String runAndTrace(long seed) {
        PeerSimulation simulation = new PeerSimulation(seed, true);
        try {
            simulation.run();
        } catch (SimulationViolation violation) {
            return simulation.trace() + violation.getMessage();
        }
        return simulation.trace();
    }
}
