package io.coordination.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Seeds;
import io.coordination.test.simulation.PeerSimulation;
import io.coordination.test.simulation.SimulationViolation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class PeerSimulationTests {

    /**
     * Conditions under which mutual exclusion is not guaranteed, and which occur in some runs. Writes protected by
     * fencing tokens are still checked in those runs.
     */
    private static final List<String> EXEMPTIONS =
            List.of("CLOCK_RATES", "WALL_CLOCKS", "BOTH_CLOCKS_LIE", "TWO_LIVE_PROCESSES", "FRESH_WITH_SURVIVOR");

    @Test
    void mutualExclusionAndLivenessHoldUnderFaults() {
        simulate(0, Seeds.outOf(50));
    }

    @Test
    @Tag("soak")
    void furtherSeedsCoverTheRareConditions() {
        Map<String, Integer> counts = simulate(50, 150);
        for (String exemption : EXEMPTIONS) {
            assertThat(counts.get("runs with " + exemption)).as(exemption).isPositive();
        }
    }

    private static Map<String, Integer> simulate(long firstSeed, int seeds) {
        Map<String, Integer> counts = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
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
        assertThat(counts.get("grants")).isGreaterThan(seeds * 20);
        assertThat(counts.get("crashes")).isGreaterThan(seeds);
        assertThat(counts.get("lost")).isGreaterThan(seeds / 10);
        assertThat(counts.get("rollouts")).isGreaterThan(seeds / 10);
        assertThat(counts.get("data directories lost")).isGreaterThan(seeds / 10);
        assertThat(counts.get("started twice")).isGreaterThan(seeds / 10);
        assertThat(counts.get("writes fenced off")).isGreaterThan(seeds);
        return counts;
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
