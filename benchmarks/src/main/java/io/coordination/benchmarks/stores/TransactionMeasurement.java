package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.ResultPage;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Measures the cost of {@code @WithLock} on a short transaction. */
final class TransactionMeasurement implements Measurement {

    private static final int THREADS = 100;
    private static final Duration DELAY = Duration.ofMillis(1);
    private static final int WARM_UP_ITERATIONS = 3;
    private static final int ITERATIONS = 2;
    private static final String PLAIN_LABEL = "`@Transactional`";
    private static final String LOCKED_LABEL = "`@Transactional` and **`@WithLock`**";

    private final Servers servers;
    private final Schedule schedule;

    TransactionMeasurement(Servers servers, Schedule schedule) {
        this.servers = servers;
        this.schedule = schedule;
    }

    @Override
    public void addTo(ResultPage page, GoalTable goals) throws Exception {
        try (Instances instances = new Instances()) {
            Accounts accounts = instances
                    .start(servers.properties(Store.MARIADB, DELAY), Accounts.class)
                    .bean(Accounts.class);
            accounts.create(THREADS);
            Map<String, Load> loads = new LinkedHashMap<>();
            loads.put(PLAIN_LABEL, new Load(THREADS, id -> () -> accounts.deposit(id)));
            loads.put(LOCKED_LABEL, new Load(THREADS, id -> () -> accounts.depositWithLock(id)));
            for (Load load : loads.values()) {
                schedule.warmUp(load, WARM_UP_ITERATIONS);
            }
            String heading = "Transactions on MariaDB";
            Map<String, Trials> results = schedule.measure(heading, loads, ITERATIONS);
            Trials.addTable(page, heading, "transactions", results);
            page.addParagraph("Each of " + THREADS
                    + " threads reads and updates its own row. The key of the lock is the id of the row."
                    + " The server responds after " + DELAY.toMillis() + " ms.");
            goals.addLowerBound(
                    "Transactions with `@WithLock`: ratio to those without",
                    0.75,
                    Trials.ratio(results, LOCKED_LABEL, PLAIN_LABEL));
        }
    }
}
