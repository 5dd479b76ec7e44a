package io.coordination.process;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A soak test that runs three processes under random faults for a given time. The seed determines the faults, their
 * order and their duration; the interleaving between the processes differs on each run. After each round, all processes
 * must make progress, and their reported events are checked.
 *
 * <p>Arguments: the number of minutes; a seed, or "new"; and properties for all instances, such as
 * {@code --coordination.store=local} to confirm that the checks detect violations.
 */
final class Soak {

    private static final List<Fault> FAULTS = List.of(Fault.values());
    private static final int MAX_FAULT_MILLIS = 10_000;

    /** Long enough for both ends of a link to time out. */
    private static final int MAX_RARE_FAULT_MILLIS = 15_000;

    private static final int RARE_FAULT_ONE_IN = 8;
    private static final int MAX_GAP_MILLIS = 1_500;

    private final long seed;
    private final Random random;
    private final Map<Fault, Integer> faultCounts = new EnumMap<>(Fault.class);
    private int rounds;

    private Soak(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
    }

    public static void main(String[] arguments) throws InterruptedException {
        Duration duration = Duration.ofMinutes(arguments.length > 0 ? Long.parseLong(arguments[0]) : 10);
        boolean hasSeed = arguments.length > 1 && !arguments[1].equals("new");
        long seed = hasSeed ? Long.parseLong(arguments[1]) : new Random().nextInt(1_000_000);
        String[] properties = Arrays.copyOfRange(arguments, Math.min(2, arguments.length), arguments.length);
        boolean passed = new Soak(seed).run(duration, properties);
        System.exit(passed ? 0 : 1);
    }

    private boolean run(Duration duration, String... properties) throws InterruptedException {
        System.out.println("processes: seed " + seed + ", for " + duration.toMinutes() + " min");
        long deadline = System.nanoTime() + duration.toNanos();
        try (Cluster cluster = new Cluster("soak-" + seed, seed, properties)) {
            History history = cluster.history();
            while (System.nanoTime() < deadline && history.violations().isEmpty()) {
                rounds++;
                String injected = runRound(cluster);
                System.out.println("round " + rounds + ": " + injected + "; so far " + history.summary());
            }
            cluster.checkHistory();
            System.out.println(formatResult(history));
            return history.violations().isEmpty();
        }
    }

    /** Injects faults into one to three instances, and then ends the faults. */
    private String runRound(Cluster cluster) throws InterruptedException {
        List<String> nodes = new ArrayList<>(Cluster.NODES);
        Collections.shuffle(nodes, random);
        Map<String, Fault> roundFaults = new LinkedHashMap<>();
        for (String node : nodes.subList(0, 1 + random.nextInt(nodes.size()))) {
            roundFaults.put(node, FAULTS.get(random.nextInt(FAULTS.size())));
        }
        try {
            for (var entry : roundFaults.entrySet()) {
                faultCounts.merge(entry.getValue(), 1, Integer::sum);
                entry.getValue().begin(cluster, entry.getKey(), random);
                sleep(random.nextInt(MAX_GAP_MILLIS));
            }
            sleep(random.nextInt(random.nextInt(RARE_FAULT_ONE_IN) == 0 ? MAX_RARE_FAULT_MILLIS : MAX_FAULT_MILLIS));
            for (var entry : roundFaults.entrySet()) {
                entry.getValue().end(cluster, entry.getKey());
                sleep(random.nextInt(MAX_GAP_MILLIS));
            }
            Cluster.NODES.forEach(cluster::awaitReady);
            cluster.awaitLinks();
            cluster.awaitProgress(Cluster.NODES);
            cluster.awaitLeader();
        } catch (IllegalStateException | UncheckedIOException failure) {
            cluster.history()
                    .addViolation("Not all instances made progress after " + roundFaults + ": " + failure.getMessage());
        }
        cluster.checkHistory();
        return roundFaults.toString();
    }

    private static void sleep(int millis) throws InterruptedException {
        boolean unused = new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS);
    }

    private String formatResult(History history) {
        List<String> violations = history.violations();
        return "processes: seed " + seed + "; " + rounds + " rounds; " + history.summary() + "; faults " + faultCounts
                + "; violations: "
                + (violations.isEmpty() ? "none" : violations.size() + "\n" + String.join("\n", violations));
    }
}
