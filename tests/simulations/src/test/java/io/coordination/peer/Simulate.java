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

/** Runs longer searches for protocol violations than fit into a regular build. Started by {@code scripts/simulate}. */
public final class Simulate {

    private static final int BATCH = 1_000;

    private final ExecutorService threads =
            Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    private boolean failed;

    private Simulate() {}

    public static void main(String[] arguments) throws InterruptedException {
        List<String> options = Arrays.asList(arguments);
        long seeds = number(options, "--seeds", 100_000);
        long first = number(options, "--seed", 0);
        Simulate simulate = new Simulate();
        try {
            if (options.contains("--mutations")) {
                simulate.mutations(seeds);
            } else if (options.contains("--explore")) {
                simulate.failed = !ExploreMain.run(simulate.threads);
            } else if (options.contains("--chaos")) {
                simulate.chaos(first, seeds);
            } else {
                simulate.walks(first, seeds);
            }
        } finally {
            simulate.threads.shutdownNow();
        }
        System.exit(simulate.failed ? 1 : 0);
    }

    private void walks(long first, long seeds) throws InterruptedException {
        long seedsPerSetting = seeds / settings().size();
        for (Map.Entry<String, PeerWalkSetting> setting : settings().entrySet()) {
            Map<String, Integer> counts = new TreeMap<>();
            long startedAt = System.nanoTime();
            Violation found = search(first, seedsPerSetting, setting.getValue(), WalkSearch.HEALS_ONE_IN, counts);
            double seconds = (System.nanoTime() - startedAt) / 1e9;
            System.out.printf(
                    "%-24s %,d walks in %,.0f s (%,.0f a second): %s%n",
                    setting.getKey(), seedsPerSetting, seconds, seedsPerSetting / seconds, counts);
            if (found != null) {
                failed = true;
                System.out.println(found.describe(setting.getValue()));
            }
        }
    }

    private void chaos(long first, long seeds) {
        Map<String, Integer> counts = new TreeMap<>();
        long startedAt = System.nanoTime();
        for (long seed = first; seed < first + seeds; seed++) {
            PeerSimulation simulation = new PeerSimulation(seed, seeds == 1);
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
        System.out.printf("%,d runs in %,.0f s (%,.1f a second): %s%n", seeds, seconds, seeds / seconds, counts);
    }

    /** Prints the median number of walks until the first violation, over several disjoint ranges of seeds. */
    private void mutations(long seeds) throws InterruptedException {
        System.out.printf("| rule removed | found | walks until found, median of 5 |%n|---|---|---:|%n");
        for (Mutation mutation : Mutations.all().toList()) {
            long[] walksNeeded = new long[5];
            @Nullable String label = null;
            for (int i = 0; i < walksNeeded.length; i++) {
                long start = i * seeds;
                Violation found = mutation.mutant()
                        .run(() -> search(start, seeds, mutation.setting(), mutation.healInterval(), new TreeMap<>()));
                walksNeeded[i] = found == null ? Long.MAX_VALUE : found.seed() - start;
                label = found == null ? label : found.message().replaceAll("[:,].*", "");
                if (found == null && i == 0) {
                    break;
                }
            }
            Arrays.sort(walksNeeded);
            System.out.printf(
                    "| %s | %s | %s |%n",
                    mutation.rule(),
                    label == null ? "not in " + seeds + " walks" : label,
                    label == null || walksNeeded[2] == Long.MAX_VALUE ? "-" : String.format("%,d", walksNeeded[2] + 1));
        }
    }

    private @Nullable Violation search(
            long first, long seeds, PeerWalkSetting setting, int healsOneIn, Map<String, Integer> counts)
            throws InterruptedException {
        int parallel = Runtime.getRuntime().availableProcessors();
        for (long startedAt = first; startedAt < first + seeds; startedAt += (long) parallel * BATCH) {
            List<Future<@Nullable Violation>> batches = new ArrayList<>();
            List<Map<String, Integer>> counted = new ArrayList<>();
            for (int i = 0; i < parallel; i++) {
                long start = startedAt + (long) i * BATCH;
                long batchSize = Math.min(BATCH, first + seeds - start);
                Map<String, Integer> batchCounts = new TreeMap<>();
                counted.add(batchCounts);
                batches.add(
                        threads.submit(() -> WalkSearch.search(start, batchSize, setting, healsOneIn, batchCounts)));
            }
            Violation found = null;
            for (Future<@Nullable Violation> batch : batches) {
                Violation batchResult = result(batch);
                found = found == null ? batchResult : found;
            }
            counted.forEach(
                    batchCounts -> batchCounts.forEach((label, count) -> counts.merge(label, count, Integer::sum)));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private static @Nullable Violation result(Future<@Nullable Violation> batch) throws InterruptedException {
        try {
            return batch.get();
        } catch (ExecutionException failure) {
            throw new IllegalStateException(failure.getCause());
        }
    }

    static Map<String, PeerWalkSetting> settings() {
        Map<String, PeerWalkSetting> settings = new LinkedHashMap<>();
        settings.put("three voters that wait", PeerWalkSetting.WAITING);
        settings.put("five voters that wait", PeerWalkSetting.WAITING.withVoters(5));
        settings.put("three voters that read", PeerWalkSetting.READING);
        settings.put("five voters that read", PeerWalkSetting.READING.withVoters(5));
        settings.put("three voters, fresh", PeerWalkSetting.FRESH);
        settings.put("voters come and go", PeerWalkSetting.READING.with(Feature.ROLLOUTS));
        settings.put(
                "clocks far apart",
                PeerWalkSetting.READING
                        .with(Feature.DATA_DIRECTORIES)
                        .with(Feature.SNAPSHOTS)
                        .withExcessSkewTicks(20));
        settings.put("machines set back", PeerWalkSetting.READING.with(Feature.SNAPSHOTS));
        return settings;
    }

    private static long number(List<String> options, String name, long defaultValue) {
        int index = options.indexOf(name);
        return index < 0 ? defaultValue : Long.parseLong(options.get(index + 1).replace("_", ""));
    }
}
