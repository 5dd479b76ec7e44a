package io.coordination.benchmarks;

import io.coordination.benchmarks.caches.CachesSuite;
import io.coordination.benchmarks.jobs.JobsSuite;
import io.coordination.benchmarks.listeners.ListenersSuite;
import io.coordination.benchmarks.messages.MessagesSuite;
import io.coordination.benchmarks.peers.PeersSuite;
import io.coordination.benchmarks.recovery.RecoverySuite;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.startup.StartupSuite;
import io.coordination.benchmarks.stores.Selection;
import io.coordination.benchmarks.stores.StoresSuite;
import io.coordination.benchmarks.timers.TimersSuite;
import io.coordination.benchmarks.transactions.TransactionsSuite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Runs the named benchmarks, or all of them, and writes a result page for each. System properties: {@code rounds}, the
 * number of measurements per subject (3); {@code millis}, the length of one iteration (1000); {@code results}, the
 * output directory. See {@link Selection}, {@link MessagesSuite}, {@link ListenersSuite}, {@link RecoverySuite}, {@link TransactionsSuite} and
 * {@link JobsSuite} for the environment variables.
 */
public final class Benchmarks {

    private interface Benchmark {
        ResultPage run() throws Exception;
    }

    private Benchmarks() {}

    public static void main(String[] names) throws Exception {
        Selection selection = Selection.of(System.getenv());
        Map<String, Benchmark> benchmarks = benchmarks(selection);
        List<String> requested = names.length == 0 ? List.copyOf(benchmarks.keySet()) : List.of(names);
        if (!benchmarks.keySet().containsAll(requested)) {
            System.err.println("Unknown benchmark in " + requested + ". Available benchmarks: " + benchmarks.keySet());
            System.exit(2);
        }
        // An incomplete page must not replace the published one
        boolean isComplete = selection.isComplete()
                && MessagesSuite.isComplete(System.getenv())
                && RecoverySuite.isComplete(System.getenv())
                && TransactionsSuite.isComplete(System.getenv())
                && JobsSuite.isComplete(System.getenv());
        String folder = isComplete ? "benchmarks/results" : "benchmarks/target/results";
        Path results = Path.of(System.getProperty("results", folder));
        for (String name : requested) {
            Objects.requireNonNull(benchmarks.get(name)).run().writeTo(results.resolve(name + ".md"));
        }
    }

    private static Map<String, Benchmark> benchmarks(Selection selection) {
        int rounds = Integer.getInteger("rounds", 3);
        Duration iteration = Duration.ofMillis(Long.getLong("millis", 1_000));

        Map<String, Benchmark> benchmarks = new LinkedHashMap<>();

        benchmarks.put("startup", () -> StartupSuite.measure(5 * rounds));
        benchmarks.put("peers", () -> new PeersSuite(rounds, iteration).run());
        benchmarks.put("stores", () -> new StoresSuite(rounds, iteration, selection).run());
        benchmarks.put("transactions", () -> new TransactionsSuite(rounds, iteration, System.getenv()).run());

        benchmarks.put("messages", () -> new MessagesSuite(rounds, iteration, System.getenv()).run());
        benchmarks.put("listeners", () -> new ListenersSuite(rounds, iteration, System.getenv()).run());
        benchmarks.put("recovery", () -> new RecoverySuite(rounds, iteration, System.getenv()).run());
        benchmarks.put("jobs", () -> new JobsSuite(rounds, System.getenv()).run());

        benchmarks.put("timers", () -> new TimersSuite(rounds).run());
        benchmarks.put("caches", () -> new CachesSuite(rounds).run());

        return benchmarks;
    }
}
