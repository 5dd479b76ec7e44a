package io.coordination.evening;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.Seeds;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests all features together. */
@Tag("integration")
class BoxOfficeSimulationTests {

    private static final long SEEDS = Seeds.outOf(40);

    /** The minimum event counts per 100 seeds. */
    private static final Map<String, Long> MIN_COUNTS =
            Map.of("kills", 50L, "pauses", 100L, "cuts", 100L, "sold", 1_000L, "undone", 50L, "expired", 10L);

    @Test
    void salesStayConsistentUnderFaults() {
        long firstSeed = Long.getLong("walk.seed", 0);
        long seeds = Long.getLong("walk.seed") == null ? SEEDS : 1;
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            BoxOfficeSimulation simulation = new BoxOfficeSimulation(seed, true);
            simulation.run();
            simulation.counts.forEach((event, count) -> counts.merge(event, count, Long::sum));
        }
        System.out.println("box office simulations: " + seeds + " seeds, " + counts);
        if (seeds > 1) {
            MIN_COUNTS.forEach((event, minimum) -> assertThat(counts.getOrDefault(event, 0L) * 100 / seeds)
                    .as(event)
                    .isGreaterThan(minimum));
        }
    }

    @Test
    void simulationFindsViolationWithoutFencing() {
        assertThatThrownBy(() -> {
                    for (long seed = 0; seed < 1_000; seed++) {
                        new BoxOfficeSimulation(seed, false).run();
                    }
                })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Seed");
    }
}
