package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.Goals;
import io.coordination.benchmarks.report.Page;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Measures the cost of {@code @WithLock} on a short transaction. */
final class Transactions implements Measurement {

    private static final int THREADS = 100;
    private static final Duration DELAY = Duration.ofMillis(1);
    private static final int WARM_UP = 3;
    private static final int ITERATIONS = 2;
    private static final String PLAIN = "`@Transactional`";
    private static final String LOCKED = "`@Transactional` and **`@WithLock`**";

    private final Servers servers;
    private final Schedule schedule;

    Transactions(Servers servers, Schedule schedule) {
        this.servers = servers;
        this.schedule = schedule;
    }

    @Override
    public void addTo(Page page, Goals goals) throws Exception {
        try (Instances instances = new Instances()) {
            Accounts accounts = instances
                    .start(servers.properties(Store.MARIADB, DELAY), Accounts.class)
                    .bean(Accounts.class);
            accounts.create(THREADS);
            Map<String, Load> loads = new LinkedHashMap<>();
            loads.put(PLAIN, new Load(THREADS, id -> () -> accounts.deposit(id)));
            loads.put(LOCKED, new Load(THREADS, id -> () -> accounts.depositWithLock(id)));
            for (Load load : loads.values()) {
                schedule.warmUp(load, WARM_UP);
            }
            String heading = "Transactions on MariaDB";
            Map<String, Trials> results = schedule.measure(heading, loads, ITERATIONS);
            Trials.addTable(page, heading, "transactions", results);
            page.paragraph("Each of " + THREADS
                    + " threads reads and updates its own row. The key of the lock is the id of the row."
                    + " The server responds after " + DELAY.toMillis() + " ms.");
            goals.atLeast(
                    "Transactions with `@WithLock`: ratio to those without",
                    0.75,
                    Trials.ratio(results, LOCKED, PLAIN));
        }
    }
}
