package io.coordination.benchmarks;

import io.coordination.benchmarks.browsers.BrowsersSuite;
import io.coordination.benchmarks.clock.ClocksSuite;
import io.coordination.benchmarks.footprint.Footprint;
import io.coordination.benchmarks.footprint.GrowthSuite;
import io.coordination.benchmarks.jobs.JobsSuite;
import io.coordination.benchmarks.listeners.ListenersSuite;
import io.coordination.benchmarks.messages.MessagesSuite;
import io.coordination.benchmarks.operation.OperationsSuite;
import io.coordination.benchmarks.page.PageSuite;
import io.coordination.benchmarks.peers.CopiesSuite;
import io.coordination.benchmarks.peers.FailoverSuite;
import io.coordination.benchmarks.peers.PeersSuite;
import io.coordination.benchmarks.recovery.RecoverySuite;
import io.coordination.benchmarks.report.Comparison;
import io.coordination.benchmarks.report.Page;
import io.coordination.benchmarks.report.Suite;
import io.coordination.benchmarks.startup.StartUp;
import io.coordination.benchmarks.state.StateSuite;
import io.coordination.benchmarks.stores.PermitsSuite;
import io.coordination.benchmarks.stores.Selection;
import io.coordination.benchmarks.stores.StoresSuite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Runs the named benchmarks, or all of them, and writes a result page for each. System properties: {@code rounds}, the
 * number of measurements per subject (3); {@code millis}, the length of one iteration (1000); {@code results}, the
 * output directory. See {@link Selection}, {@link MessagesSuite}, {@link ListenersSuite}, {@link RecoverySuite} and
 * {@link JobsSuite} for the environment variables.
 */
public final class Benchmarks {

    private interface Benchmark {
        Page run() throws Exception;
    }

    private Benchmarks() {}

    public static void main(String[] names) throws Exception {
        Selection selection = Selection.of(System.getenv());
        Map<String, Benchmark> all = all(selection);
        List<String> requested = names.length == 0 ? List.copyOf(all.keySet()) : List.of(names);
        if (!all.keySet().containsAll(requested)) {
            System.err.println("Unknown benchmark in " + requested + ". Available benchmarks: " + all.keySet());
            System.exit(2);
        }
        // An incomplete page must not replace the published one
        boolean isComplete = selection.isComplete()
                && MessagesSuite.isComplete(System.getenv())
                && RecoverySuite.isComplete(System.getenv())
                && JobsSuite.isComplete(System.getenv());
        String folder = isComplete ? "benchmarks/results" : "benchmarks/target/results";
        Path results = Path.of(System.getProperty("results", folder));
        for (String name : requested) {
            Objects.requireNonNull(all.get(name)).run().writeTo(results.resolve(name + ".md"));
        }
    }

    private static Map<String, Benchmark> all(Selection selection) {
        int rounds = Integer.getInteger("rounds", 3);
        Duration iteration = Duration.ofMillis(Long.getLong("millis", 1_000));
        Comparison comparison = new Comparison(rounds, iteration.toMillis());
        Map<String, Benchmark> all = new LinkedHashMap<>();
        for (Suite suite : Suites.all()) {
            all.put(suite.name(), () -> comparison.run(suite));
        }
        all.put("operations", () -> new OperationsSuite(rounds, comparison).run());
        all.put("clocks", () -> new ClocksSuite(comparison).run());
        all.put("footprint", Footprint::measure);
        all.put("growth", () -> new GrowthSuite(rounds).run());
        all.put("startup", () -> StartUp.measure(5 * rounds));
        all.put("peers", () -> new PeersSuite(rounds, iteration).run());
        all.put("stores", () -> new StoresSuite(rounds, iteration, selection).run());
        all.put("permits", () -> new PermitsSuite(rounds, iteration).run());
        all.put("messages", () -> new MessagesSuite(rounds, iteration, System.getenv()).run());
        all.put("listeners", () -> new ListenersSuite(rounds, iteration, System.getenv()).run());
        all.put("recovery", () -> new RecoverySuite(rounds, iteration, System.getenv()).run());
        all.put("jobs", () -> new JobsSuite(rounds, System.getenv()).run());
        all.put("copies", () -> new CopiesSuite().run());
        all.put("browsers", () -> new BrowsersSuite(rounds).run());
        all.put("page", PageSuite::run);
        all.put("states", () -> new StateSuite(comparison).run());
        all.put("failover", () -> new FailoverSuite(5 * rounds).run());
        all.put("release", () -> new ReleaseSuite(comparison).run());
        return all;
    }
}
