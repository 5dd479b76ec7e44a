package io.coordination.peer;

import io.coordination.peer.PeerWalkSetting.Feature;
import io.coordination.peer.WalkSearch.Violation;
import io.coordination.test.simulation.PeerSimulation;
import io.coordination.test.simulation.SimulationViolation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Runs longer searches for protocol violations than fit into a regular build. A walk is one seeded run of the
 * randomized simulation {@link PeerWalk}. Started by {@code scripts/simulate}.
 */
public final class Simulate {

    private static final int BATCH_SIZE = 1_000;

    private final ExecutorService executor =
            Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    private boolean failed;

    private Simulate() {}

    public static void main(String[] arguments) throws InterruptedException {
        List<String> options = Arrays.asList(arguments);
        long seedCount = longOption(options, "--seeds", 100_000);
        long firstSeed = longOption(options, "--seed", 0);
        Simulate simulate = new Simulate();
        try {
            if (options.contains("--mutations")) {
                simulate.runMutations(seedCount);
            } else if (options.contains("--explore")) {
                simulate.failed = !ExploreMain.run(simulate.executor);
            } else if (options.contains("--chaos")) {
                simulate.runChaos(firstSeed, seedCount);
            } else {
                simulate.runWalks(firstSeed, seedCount);
            }
        } finally {
            simulate.executor.shutdownNow();
        }
        System.exit(simulate.failed ? 1 : 0);
    }

    private void runWalks(long firstSeed, long seedCount) throws InterruptedException {
        long seedsPerSetting = seedCount / settings().size();
        for (Map.Entry<String, PeerWalkSetting> setting : settings().entrySet()) {
            Map<String, Integer> counts = new TreeMap<>();
            long startedAt = System.nanoTime();
            Violation firstViolation = search(
                    firstSeed, seedsPerSetting, setting.getValue(), WalkSearch.FAULT_FREE_PHASE_INTERVAL, counts);
            double seconds = (System.nanoTime() - startedAt) / 1e9;
            System.out.printf(
                    "%-24s %,d walks in %,.0f s (%,.0f a second): %s%n",
                    setting.getKey(), seedsPerSetting, seconds, seedsPerSetting / seconds, counts);
            if (firstViolation != null) {
                failed = true;
                System.out.println(firstViolation.describe(setting.getValue()));
            }
        }
    }

    private void runChaos(long firstSeed, long seedCount) {
        Map<String, Integer> counts = new TreeMap<>();
        long startedAt = System.nanoTime();
        for (long seed = firstSeed; seed < firstSeed + seedCount; seed++) {
            PeerSimulation simulation = new PeerSimulation(seed, seedCount == 1);
            try {
                simulation.run();
            } catch (SimulationViolation violation) {
                failed = true;
                System.out.printf(
                        "seed %d: %s; its trace: scripts/simulate --chaos --seeds 1 --seed %d%n",
                        seed, violation.getMessage(), seed);
            }
            System.out.print(simulation.trace());
            simulation.counts().forEach((label, count) -> counts.merge(label, count, Integer::sum));
        }
        double seconds = (System.nanoTime() - startedAt) / 1e9;
        System.out.printf(
                "%,d runs in %,.0f s (%,.1f a second): %s%n", seedCount, seconds, seedCount / seconds, counts);
    }

    /** Prints the median number of walks until the first violation, over several disjoint ranges of seeds. */
    private void runMutations(long seedCount) throws InterruptedException {
        System.out.printf("| rule removed | found | walks until found, median of 5 |%n|---|---|---:|%n");
        for (Mutation mutation : Mutations.all().toList()) {
            long[] walksNeeded = new long[5];
            @Nullable String violationKind = null;
            for (int i = 0; i < walksNeeded.length; i++) {
                long start = i * seedCount;
                Violation firstViolation = mutation.mutant()
                        .run(() ->
                                search(start, seedCount, mutation.setting(), mutation.healInterval(), new TreeMap<>()));
                walksNeeded[i] = firstViolation == null ? Long.MAX_VALUE : firstViolation.seed() - start;
                violationKind = firstViolation == null
                        ? violationKind
                        : firstViolation.message().replaceAll("[:,].*", "");
                if (firstViolation == null && i == 0) {
                    break;
                }
            }
            Arrays.sort(walksNeeded);
            System.out.printf(
                    "| %s | %s | %s |%n",
                    mutation.rule(),
                    violationKind == null ? "not in " + seedCount + " walks" : violationKind,
                    violationKind == null || walksNeeded[2] == Long.MAX_VALUE
                            ? "-"
                            : String.format("%,d", walksNeeded[2] + 1));
        }
    }

    private @Nullable Violation search(
            long firstSeed,
            long seedCount,
            PeerWalkSetting setting,
            int faultFreePhaseInterval,
            Map<String, Integer> counts)
            throws InterruptedException {
        int parallelism = Runtime.getRuntime().availableProcessors();
        for (long roundFirstSeed = firstSeed;
                roundFirstSeed < firstSeed + seedCount;
                roundFirstSeed += (long) parallelism * BATCH_SIZE) {
            List<Future<@Nullable Violation>> batches = new ArrayList<>();
            List<Map<String, Integer>> countsPerBatch = new ArrayList<>();
            for (int i = 0; i < parallelism; i++) {
                long start = roundFirstSeed + (long) i * BATCH_SIZE;
                long batchSize = Math.min(BATCH_SIZE, firstSeed + seedCount - start);
                Map<String, Integer> batchCounts = new TreeMap<>();
                countsPerBatch.add(batchCounts);
                batches.add(executor.submit(
                        () -> WalkSearch.search(start, batchSize, setting, faultFreePhaseInterval, batchCounts)));
            }
            Violation firstViolation = null;
            for (Future<@Nullable Violation> batch : batches) {
                Violation batchResult = awaitResult(batch);
                firstViolation = firstViolation == null ? batchResult : firstViolation;
            }
            countsPerBatch.forEach(
                    batchCounts -> batchCounts.forEach((label, count) -> counts.merge(label, count, Integer::sum)));
            if (firstViolation != null) {
                return firstViolation;
            }
        }
        return null;
    }

    private static @Nullable Violation awaitResult(Future<@Nullable Violation> batch) throws InterruptedException {
        try {
            return batch.get();
        } catch (ExecutionException failure) {
            throw new IllegalStateException(failure.getCause());
        }
    }

    static Map<String, PeerWalkSetting> settings() {
        Map<String, PeerWalkSetting> settings = new LinkedHashMap<>();
        settings.put("3 voters, recovery by waiting", PeerWalkSetting.WAITING);
        settings.put("5 voters, recovery by waiting", PeerWalkSetting.WAITING.withVoters(5));
        settings.put("3 voters, recovery by reading", PeerWalkSetting.READING);
        settings.put("5 voters, recovery by reading", PeerWalkSetting.READING.withVoters(5));
        settings.put("3 voters, cold start", PeerWalkSetting.FRESH);
        settings.put("voter list changes", PeerWalkSetting.READING.with(Feature.ROLLOUTS));
        settings.put(
                "large clock skew",
                PeerWalkSetting.READING
                        .with(Feature.DATA_DIRECTORIES)
                        .with(Feature.SNAPSHOTS)
                        .withExcessSkewTicks(20));
        settings.put("snapshot restores", PeerWalkSetting.READING.with(Feature.SNAPSHOTS));
        return settings;
    }

    private static long longOption(List<String> options, String name, long defaultValue) {
        int index = options.indexOf(name);
        return index < 0 ? defaultValue : Long.parseLong(options.get(index + 1).replace("_", ""));
    }
}
