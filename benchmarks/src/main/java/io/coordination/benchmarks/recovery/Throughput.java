package io.coordination.benchmarks.recovery;

import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.benchmarks.report.WarmUp;
import io.coordination.benchmarks.stores.Schedule;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import io.coordination.benchmarks.stores.Trials;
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

    private static final List<String> COLUMNS = List.of(
            "",
            "operations per second",
            "median, ms",
            "99th percentile, ms",
            "ratio to `@Transactional`",
            "commits per operation");

    private final Servers servers;
    private final Schedule schedule;
    private final ResultPage page;
    private final RatioTable ratios;

    Throughput(Servers servers, Schedule schedule, ResultPage page, RatioTable ratios) {
        this.servers = servers;
        this.schedule = schedule;
        this.page = page;
        this.ratios = ratios;
    }

    /** Adds a table for each number of threads and each workload. */
    void measure(
            Store store,
            int poolSize,
            List<Integer> threadCounts,
            List<Workload> workloads,
            Set<Implementation> selected)
            throws Exception {
        Set<Implementation> implementations = EnumSet.copyOf(selected);
        // DBOS runs on PostgreSQL only
        implementations.removeIf(implementation -> implementation.isCompetitor() && store != Store.POSTGRESQL);
        try (Shop shop = new Shop(servers, store, poolSize, implementations)) {
            for (Implementation implementation : implementations) {
                warmUp(shop, implementation, workloads);
            }
            for (int threads : threadCounts) {
                for (Workload workload : workloads) {
                    String callers = threads == 1 ? "1 thread" : threads + " threads, pool of " + poolSize;
                    addTable(
                            store.label() + ", " + callers + ", " + workload.label,
                            shop,
                            implementations,
                            workload,
                            threads);
                }
            }
        }
    }

    private void warmUp(Shop shop, Implementation implementation, List<Workload> workloads) throws Exception {
        Duration duration = schedule.iteration().multipliedBy(3);
        WarmUp.untilCompiled(trial -> {
            Shop.Result unused =
                    shop.run(implementation, workloads.get(trial % workloads.size()), Shop.MAXIMUM_THREADS, duration);
        });
    }

    private void addTable(String title, Shop shop, Set<Implementation> implementations, Workload workload, int threads)
            throws Exception {
        Duration duration = threads == 1
                ? schedule.iteration()
                : schedule.iteration().multipliedBy(3).dividedBy(2);
        Map<Implementation, Trials> trials = new EnumMap<>(Implementation.class);
        Map<Implementation, List<Double>> commits = new EnumMap<>(Implementation.class);
        for (int round = 1; round <= schedule.rounds(); round++) {
            for (Implementation implementation : implementations) {
                Shop.Result result = shop.run(implementation, workload, threads, duration);
                System.out.println(title + ", round " + round + ", " + implementation.label + ": " + result.trial());
                trials.computeIfAbsent(implementation, key -> new Trials()).add(result.trial());
                commits.computeIfAbsent(implementation, key -> new ArrayList<>())
                        .add(result.commitsPerSale());
            }
        }
        List<List<String>> rows = new ArrayList<>();
        trials.forEach((implementation, implementationTrials) -> {
            List<String> row = new ArrayList<>(implementationTrials.leadingCells(implementation.label));
            row.add(Trials.ratio(trials, implementation, Implementation.PLAIN).format());
            row.add(Spread.formatNumber(Spread.of(Objects.requireNonNull(commits.get(implementation)))
                    .median()));
            rows.add(row);
        });
        page.addTable(title, COLUMNS, rows);
        implementations.stream()
                .filter(Implementation::usesStarter)
                .forEach(implementation -> addRatios(title, implementation, trials));
    }

    private void addRatios(String title, Implementation implementation, Map<Implementation, Trials> trials) {
        String prefix = title + ", " + implementation.label.replace("**", "") + ": ratio to ";
        for (Implementation other : trials.keySet()) {
            if (other.isCompetitor()) {
                ratios.add(prefix + other.label, Trials.ratio(trials, implementation, other));
            }
        }
    }
}
