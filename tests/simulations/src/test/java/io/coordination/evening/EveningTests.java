package io.coordination.evening;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests all features together. */
class EveningTests {

    private static final long SEEDS = Long.getLong("walk.seeds", 40);

    /** The minimum event counts per 100 seeds. */
    private static final Map<String, Long> LEAST =
            Map.of("kills", 50L, "pauses", 100L, "cuts", 100L, "sold", 1_000L, "undone", 50L, "expired", 10L);

    @Test
    void whatIsSoldPaidAndToldAgreesWhateverHappens() {
        long first = Long.getLong("walk.seed", 0);
        long seeds = Long.getLong("walk.seed") == null ? SEEDS : 1;
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = first; seed < first + seeds; seed++) {
            Evening evening = new Evening(seed, true);
            evening.run();
            evening.counts.forEach((what, count) -> counts.merge(what, count, Long::sum));
        }
        System.out.println("evenings: " + seeds + " seeds, " + counts);
        if (seeds > 1) {
            LEAST.forEach((what, least) -> assertThat(counts.getOrDefault(what, 0L) * 100 / seeds)
                    .as(what)
                    .isGreaterThan(least));
        }
    }

    @Test
    void withoutTheFenceSomethingIsWrongSooner() {
        assertThatThrownBy(() -> {
                    for (long seed = 0; seed < 1_000; seed++) {
                        new Evening(seed, false).run();
                    }
                })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Seed");
    }
}
