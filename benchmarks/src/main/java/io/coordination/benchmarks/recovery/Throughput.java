package io.coordination.benchmarks.recovery;

import io.coordination.benchmarks.report.Goals;
import io.coordination.benchmarks.report.Page;
import io.coordination.benchmarks.report.Spread;
import io.coordination.benchmarks.stores.Schedule;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import io.coordination.benchmarks.stores.Trials;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Measures the throughput of the compared implementations on one database. */
final class Throughput {

    /** The JIT compiler is considered idle when it runs for less than this fraction of a trial. */
    private static final double IDLE_COMPILER_FRACTION = 0.1;

    private static final int MAXIMUM_WARM_UP_TRIALS = 15;

    private static final List<String> COLUMNS = List.of(
            "",
            "operations per second",
            "median, ms",
            "99th percentile, ms",
            "ratio to `@Transactional`",
            "commits per operation");

    private final Servers servers;
    private final Schedule schedule;
    private final Page page;
    private final Goals goals;

    Throughput(Servers servers, Schedule schedule, Page page, Goals goals) {
        this.servers = servers;
        this.schedule = schedule;
        this.page = page;
        this.goals = goals;
    }

    /** Adds a table for each number of threads and each workload. */
    void measure(Store store, int poolSize, List<Integer> threadCounts, List<Body> bodies, Set<Contender> selected)
            throws Exception {
        Set<Contender> contenders = EnumSet.copyOf(selected);
        // DBOS runs on PostgreSQL only
        contenders.removeIf(contender -> contender.isCompetitor() && store != Store.POSTGRESQL);
        try (Shop shop = new Shop(servers, store, poolSize, contenders)) {
            for (Contender contender : contenders) {
                warmUp(shop, contender, bodies);
            }
            for (int threads : threadCounts) {
                for (Body body : bodies) {
                    String callers = threads == 1 ? "1 thread" : threads + " threads, pool of " + poolSize;
                    addTable(store.label() + ", " + callers + ", " + body.label, shop, contenders, body, threads);
                }
            }
        }
    }

    /**
     * Runs trials until the JIT compiler is idle. On two cores, it uses a third of the CPU for up to a minute, which
     * slows the implementation under test.
     */
    private void warmUp(Shop shop, Contender contender, List<Body> bodies) throws Exception {
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        Duration length = schedule.iteration().multipliedBy(3);
        for (int trial = 0; trial < MAXIMUM_WARM_UP_TRIALS; trial++) {
            long before = compiler.getTotalCompilationTime();
            Shop.Result unused = shop.run(contender, bodies.get(trial % bodies.size()), Shop.MAXIMUM_THREADS, length);
            if (compiler.getTotalCompilationTime() - before < IDLE_COMPILER_FRACTION * length.toMillis()) {
                return;
            }
        }
    }

    private void addTable(String title, Shop shop, Set<Contender> contenders, Body body, int threads) throws Exception {
        Duration length = threads == 1
                ? schedule.iteration()
                : schedule.iteration().multipliedBy(3).dividedBy(2);
        Map<Contender, Trials> trials = new EnumMap<>(Contender.class);
        Map<Contender, List<Double>> commits = new EnumMap<>(Contender.class);
        for (int round = 1; round <= schedule.rounds(); round++) {
            for (Contender contender : contenders) {
                Shop.Result result = shop.run(contender, body, threads, length);
                System.out.println(title + ", round " + round + ", " + contender.label + ": " + result.trial());
                trials.computeIfAbsent(contender, key -> new Trials()).add(result.trial());
                commits.computeIfAbsent(contender, key -> new ArrayList<>()).add(result.commitsPerSale());
            }
        }
        List<List<String>> rows = new ArrayList<>();
        trials.forEach((contender, rounds) -> {
            List<String> row = new ArrayList<>(rounds.labelRateAndLatencies(contender.label));
            row.add(Trials.ratio(trials, contender, Contender.PLAIN).format());
            row.add(Spread.number(
                    Spread.of(Objects.requireNonNull(commits.get(contender))).median()));
            rows.add(row);
        });
        page.table(title, COLUMNS, rows);
        contenders.stream()
                .filter(Contender::usesStarter)
                .forEach(contender -> addGoals(title, contender, trials, threads));
    }

    private void addGoals(String title, Contender contender, Map<Contender, Trials> trials, int threads) {
        String prefix = title + ", " + contender.label.replace("**", "") + ": ratio to ";
        for (Contender other : trials.keySet()) {
            if (other.isCompetitor()) {
                goals.atLeast(prefix + other.label, 1, Trials.ratio(trials, contender, other));
            } else if (other == Contender.PLAIN && threads > 1) {
                goals.atLeast(prefix + other.label, 0.7, Trials.ratio(trials, contender, other));
            }
        }
    }
}
