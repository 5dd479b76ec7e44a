package io.coordination.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Checks the rules of the operation executor against random histories. {@code -Dwalk.seed=N} runs one seed and prints
 * its trace.
 */
class TurnWalkTests {

    /** At least three times the number of seeds needed to detect any weakened rule. */
    static final int SEEDS = Integer.getInteger("walk.seeds", 600);

    @Test
    void noHistoryViolatesTheRules() {
        Long fixedSeed = Long.getLong("walk.seed");
        Map<String, Integer> counts = new TreeMap<>();
        for (long seed = fixedSeed == null ? 0 : fixedSeed;
                seed < (fixedSeed == null ? SEEDS : fixedSeed + 1);
                seed++) {
            try {
                new TurnWalk(seed, counts, false).run();
            } catch (RuntimeException violation) {
                fail(
                        "seed " + seed + ": " + violation + "\nReproduce with -Dwalk.seed=" + seed + "\n"
                                + runAndTrace(seed),
                        violation);
            }
            if (fixedSeed != null) {
                System.out.println(runAndTrace(seed));
            }
        }
        System.out.println("operation walks: " + (fixedSeed == null ? SEEDS : 1) + ", " + counts);
        if (fixedSeed == null) {
            assertThat(counts.get("turns")).isGreaterThan(SEEDS * 5);
            assertThat(counts.get("nested")).isGreaterThan(SEEDS);
            assertThat(counts.get("lent")).isGreaterThan(SEEDS / 20);
            assertThat(counts.get("deadlocks")).isGreaterThan(SEEDS / 200);
            assertThat(counts.get("undone")).isGreaterThan(SEEDS);
            assertThat(counts.get("committed")).isGreaterThan(SEEDS / 2);
            assertThat(counts.get("rolled back")).isGreaterThan(SEEDS / 2);
            assertThat(counts.get("failed rollbacks")).isGreaterThan(SEEDS / 5);
            assertThat(counts.get("reported TIMED_OUT")).isGreaterThan(SEEDS);
            assertThat(counts.get("started commits")).isGreaterThan(SEEDS);
            assertThat(counts.get("refused commits")).isGreaterThan(SEEDS / 20);
            assertThat(counts.get("abandoned")).isGreaterThan(SEEDS / 4);
            assertThat(counts.get("unstarted SKIPPED")).isGreaterThan(SEEDS);
            assertThat(counts.get("unstarted EVICTED")).isGreaterThan(SEEDS / 20);
            assertThat(counts.get("unstarted EXPIRED")).isGreaterThan(SEEDS / 10);
            assertThat(counts.get("refused CYCLE")).isGreaterThan(SEEDS / 20);
        }
    }

    @Test
    void sameSeedProducesTheSameTrace() {
        for (long seed = 0; seed < 20; seed++) {
            assertThat(runAndTrace(seed)).isNotEmpty().isEqualTo(runAndTrace(seed));
        }
    }

    private static String runAndTrace(long seed) {
        TurnWalk walk = new TurnWalk(seed, new TreeMap<>(), true);
        try {
            walk.run();
        } catch (RuntimeException violation) {
            return walk.trace() + violation;
        }
        return walk.trace();
    }
}
