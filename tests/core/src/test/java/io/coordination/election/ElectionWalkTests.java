package io.coordination.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Seeds;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class ElectionWalkTests {

    /**
     * The minimum event counts per 1,000 seeds, which ensure that the {@linkplain ElectionWalk walks} (randomized
     * simulations) actually exercise each kind of event.
     */
    private static final Map<String, Long> MIN_COUNTS = Map.ofEntries(
            Map.entry("terms", 5_000L),
            Map.entry("elections", 3_000L),
            Map.entry("kills", 3_000L),
            Map.entry("pauses", 3_000L),
            Map.entry("cuts", 3_000L),
            Map.entry("store cuts ANSWERS", 1_000L),
            Map.entry("shutdowns", 1_000L),
            Map.entry("step-downs", 300L),
            Map.entry("hand-overs", 100L),
            Map.entry("work", 3_000L));

    @Test
    void atMostOneLeaderUnderRandomFaults() {
        long firstSeed = Long.getLong("walk.seed", 0);
        long seeds = Long.getLong("walk.seed") != null ? 1 : Seeds.outOf(100);
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            ElectionWalk walk = new ElectionWalk(seed, ElectionWalk.InjectedDefect.NONE);
            walk.run();
            walk.counts.forEach((event, count) -> counts.merge(event, count, Long::sum));
        }
        System.out.println("election walks: " + seeds + " seeds, " + counts);
        if (seeds > 1) {
            MIN_COUNTS.forEach((event, minimum) -> assertThat(counts.getOrDefault(event, 0L) * 1_000 / seeds)
                    .as(event)
                    .isGreaterThan(minimum));
        }
    }
}
