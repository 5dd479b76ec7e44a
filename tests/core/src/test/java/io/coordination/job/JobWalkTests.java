package io.coordination.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.Seeds;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@link JobWalk} simulations (walks), which check how the ticks (scheduled executions) of jobs run under faults.
 * {@code -Dwalk.seeds=N} sets the number of walks with the dense scenario, and {@code -Dwalk.years=N} the number of
 * simulated years. {@code -Dwalk.seed=N} runs one walk and prints its trace.
 */
@Tag("integration")
class JobWalkTests {

    private static final int SEEDS = Seeds.outOf(48);
    private static final int YEARS = Integer.getInteger("walk.years", 1);

    /**
     * Reading all jobs every five minutes would take minutes per simulated year, so instances read them once a day
     * unless {@code -Dwalk.refresh=true} is set.
     */
    private static final Mutant DAILY_REFRESH = Boolean.getBoolean("walk.refresh")
            ? Mutant.NONE
            : Mutant.of(
                    JobWorker.class,
                    "now.nanos() + REFRESH_INTERVAL_NANOS",
                    "now.nanos() + 288 * REFRESH_INTERVAL_NANOS");

    @Test
    @Tag("system")
    void eachTickRunsOnceUnlessRetriedAfterCrash() {
        Map<String, Integer> counts = DAILY_REFRESH.run(() -> runWalks(seed -> Scenario.year(), YEARS));

        assertThat(counts).doesNotContainKey("ticks that have used up their retries");
        assertOccurred(counts, 10_000, Stream.of("runs"));
        assertOccurred(counts, 20, Stream.of("KILL_ALL", "OUTAGE", "CLOCK_STEP", "repeats", "caught-up ticks"));
        assertOccurred(counts, 1, Stream.of("overdue jobs", "jobs that keep failing"));
        assertOccurred(counts, 1, Stream.of(FaultTriggers.Point.values()).map(point -> "KILL " + point));
    }

    @Test
    void frequentTicksRunOnceUnderManyFaults() {
        Map<String, Integer> counts = runWalks(Scenario::dense, SEEDS);

        assertOccurred(counts, 50 * SEEDS, Stream.of("runs", "on-time ticks"));
        if (Seeds.areReduced()) {
            return;
        }
        assertOccurred(
                counts,
                SEEDS,
                Stream.of(
                        "crashes",
                        "repeats",
                        "caught-up ticks",
                        "late writes",
                        "lost responses",
                        "lost releases",
                        "busy locks",
                        "calls that wait for a thread",
                        "overlapping calls of one instance"));
        assertOccurred(
                counts,
                SEEDS / 4,
                Stream.of("false suspicions", "manual runs", "STOP", "DECLINING", "LOST_ANSWERS", "job resumes"));
        assertOccurred(
                counts,
                1,
                Stream.of("STILL_RUNNING", "CRASH", "STORE_UNAVAILABLE", "NO_INSTANCE", "PAUSED")
                        .map(reason -> "skips for " + reason));
    }

    private static Map<String, Integer> runWalks(LongFunction<Scenario> scenarios, int seeds) {
        Long singleSeed = Long.getLong("walk.seed");
        Map<String, Integer> counts = new TreeMap<>();
        (singleSeed == null ? LongStream.range(0, seeds) : LongStream.of(singleSeed)).forEach(seed -> {
            StringBuilder trace = singleSeed == null ? null : new StringBuilder();
            Throwable violation = catchThrowable(new JobWalk(scenarios.apply(seed), seed, counts, trace)::run);
            if (trace != null) {
                System.out.println(trace);
            }
            if (violation != null) {
                fail(violation.getMessage() + "\nReproduce with -Dwalk.seed=" + seed, violation);
            }
        });
        return counts;
    }

    private static void assertOccurred(Map<String, Integer> counts, int times, Stream<String> events) {
        if (Long.getLong("walk.seed") == null) {
            assertThat(events)
                    .allSatisfy(event -> assertThat(counts.get(event)).as(event).isGreaterThan(times));
        }
    }

    @Test
    void sameSeedProducesSameTrace() {
        for (long seed = 0; seed < 2; seed++) {
            assertThat(trace(seed)).contains("SUCCEEDED").isEqualTo(trace(seed));
        }
    }

    private static String trace(long seed) {
        StringBuilder trace = new StringBuilder();
        new JobWalk(Scenario.dense(seed), seed, new TreeMap<>(), trace).run();
        return trace.toString();
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("io.coordination.job.JobMutations#all")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(1_000, seed -> run(Scenario.dense(seed), seed));
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("io.coordination.job.JobMutations#overdueMutations")
    void incorrectOverdueReportIsDetected(Mutation mutation) {
        Object unused = DAILY_REFRESH.run(() -> {
            mutation.assertDetectedWithin(50, seed -> run(Scenario.tenDays(), seed));
            return mutation;
        });
    }

    private static void run(Scenario scenario, long seed) {
        new JobWalk(scenario, seed, new TreeMap<>(), null).run();
    }
}
