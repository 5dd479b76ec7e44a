package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.coordination.Mutant;
import io.coordination.Seeds;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@Tag("integration")
class CausalWalkTests {

    /**
     * The minimum event counts per 1,000 seeds, because a {@link CausalWalk} (a random simulation) in which nothing
     * happens proves nothing.
     */
    private static final Map<String, Long> MIN_COUNTS = Map.ofEntries(
            Map.entry("handled", 500_000L),
            Map.entry("given up", 10_000L),
            Map.entry("held back", 150_000L),
            Map.entry("repaired", 40_000L),
            Map.entry("crashes", 5_000L),
            Map.entry("stops with an inbox", 800L),
            Map.entry("cuts", 8_000L),
            Map.entry("freezes", 500L),
            Map.entry("taken over", 5_000L),
            Map.entry("skipped", 2_000L),
            Map.entry("left SILENT", 3_000L),
            Map.entry("lost with their sender", 200L),
            Map.entry("confirmations checked", 10_000L),
            Map.entry("relations checked", 40_000L));

    @Test
    void allProcessesHandleAllMessagesInCausalOrder() {
        long firstSeed = Long.getLong("walk.seed", 0);
        long seeds = Long.getLong("walk.seed") != null ? 1 : Seeds.outOf(60);
        Map<String, Long> counts = new TreeMap<>();
        ListAppender<ILoggingEvent> loggedFailures = new ListAppender<>();
        loggedFailures.start();
        Logger runtimeLogger = (Logger) LoggerFactory.getLogger("io.coordination.runtime");
        runtimeLogger.addAppender(loggedFailures);
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            CausalWalk walk = new CausalWalk(seed);
            walk.run(CausalWalk.STEPS);
            walk.counts.forEach((event, count) -> counts.merge(event, count, Long::sum));
        }
        runtimeLogger.detachAppender(loggedFailures);
        assertThat(loggedFailures.list).isEmpty();
        System.out.println("causal walks: " + seeds + " seeds, " + counts);
        if (seeds > 1 && !Seeds.areReduced()) {
            assertThat(scalePerThousandSeeds(counts, seeds))
                    .allSatisfy((event, count) ->
                            assertThat(count).as(event).isGreaterThan(MIN_COUNTS.getOrDefault(event, 0L)));
            assertThat(counts).containsKeys(MIN_COUNTS.keySet().toArray(String[]::new));
        }
    }

    /** Seeds in which messages are skipped, a sender terminates or a process catches up with rare timing. */
    @ParameterizedTest
    @ValueSource(longs = {1263, 5435, 7592, 12682})
    void orderHoldsAroundDiscardedMessages(long seed) {
        assertThat(SimulateMessages.findViolation(seed)).isNull();
    }

    /** Seeds in which a link is restored to a process that has joined or been frozen in the meantime. */
    @ParameterizedTest
    @ValueSource(longs = {650, 2742, 6138, 9898, 15894})
    void reconnectedProcessIsWaitedFor(long seed) {
        assertThat(SimulateMessages.findViolation(seed)).isNull();
    }

    @Test
    @Tag("mutations")
    void keepingPhaseOfEarlierLinkCausesViolation() {
        assertThat(Mutant.of(Broadcast.class, "remoteProcess.phase = null;", "")
                        .run(() -> SimulateMessages.findViolation(2742)))
                .contains("is DELIVERED, but");
    }

    private static Map<String, Long> scalePerThousandSeeds(Map<String, Long> counts, long seeds) {
        Map<String, Long> scaled = new TreeMap<>();
        counts.forEach((event, count) -> scaled.put(event, count * 1_000 / seeds));
        return scaled;
    }
}
