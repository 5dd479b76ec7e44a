package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.coordination.Mutation;
import io.coordination.Seeds;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * Runs walks, the seeded random simulations of {@link JournalWalk}. {@code -Dwalk.seeds=N} sets the number of walks,
 * and {@code -Dwalk.seed=N} runs a single walk and prints its trace.
 */
@Tag("integration")
class JournalWalkTests {

    private static final int SEEDS = Seeds.outOf(100);
    private static final Logger LOG = (Logger) LoggerFactory.getLogger("io.coordination.operation");

    @BeforeAll
    static void installVirtualWaits() {
        SimulatedInstance.VIRTUAL_WAITS.install();
        LOG.setLevel(Level.OFF);
    }

    @AfterAll
    static void uninstallVirtualWaits() {
        SimulatedInstance.VIRTUAL_WAITS.uninstall();
        LOG.setLevel(null);
    }

    @Test
    void everyStepEndsUpKeptUndoneOrStuck() {
        Long selectedSeed = Long.getLong("walk.seed");
        Map<String, Integer> counts =
                runWalks(selectedSeed == null ? LongStream.range(0, SEEDS) : LongStream.of(selectedSeed));
        if (selectedSeed != null) {
            System.out.println(trace(selectedSeed));
            return;
        }

        assertThat(Stream.of(
                        "kills",
                        "pauses",
                        "wrong suspicions",
                        "checks of a lock",
                        "late calls",
                        "lost answers",
                        "partial successes"))
                .allSatisfy(event -> assertThat(counts.get(event)).as(event).isGreaterThan(SEEDS));
        assertThat(Stream.of("disconnections", "unknown commits", "repeated attempts", "stored results"))
                .allSatisfy(event -> assertThat(counts.get(event)).as(event).isGreaterThan(SEEDS / 3));
        assertThat(Stream.of("outages", "stuck", "stuck after crashes", "recoveries for a duplicate"))
                .allSatisfy(event -> assertThat(counts.get(event)).as(event).isPositive());
    }

    private static Map<String, Integer> runWalks(LongStream seeds) {
        Map<String, Integer> counts = new TreeMap<>();
        seeds.forEach(seed -> {
            Throwable violation = catchThrowable(new JournalWalk(seed, counts, null)::run);
            if (violation != null) {
                fail(violation.getMessage() + "\nReproduce with -Dwalk.seed=" + seed + "\n" + trace(seed), violation);
            }
        });
        return counts;
    }

    @Test
    void sameSeedProducesSameTrace() {
        for (long seed = 0; seed < 4; seed++) {
            assertThat(trace(seed)).contains("takes effect").isEqualTo(trace(seed));
        }
    }

    private static String trace(long seed) {
        StringBuilder trace = new StringBuilder();
        Throwable unused = catchThrowable(new JournalWalk(seed, new TreeMap<>(), trace)::run);
        return JournalWalk.withShortIds(trace);
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("io.coordination.journal.JournalMutations#all")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(1_000, seed -> new JournalWalk(seed, new TreeMap<>(), null).run());
    }
}
