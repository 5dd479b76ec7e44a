package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Measures what fencing adds to a short transaction under a lock. */
final class FencingMeasurement implements Measurement {

    private static final int THREADS = 100;
    private static final int WARM_UP_ITERATIONS = 10;
    private static final int ITERATIONS = 3;
    private static final String UNFENCED_LABEL = "`@WithLock(fenced = false)`";
    private static final String FENCED_LABEL = "**`@WithLock`**";

    private final Servers servers;
    private final Set<Store> stores;
    private final Schedule schedule;

    FencingMeasurement(Servers servers, Set<Store> stores, Schedule schedule) {
        this.servers = servers;
        this.stores = stores;
        this.schedule = schedule;
    }

    @Override
    public void addTo(ResultPage page, GoalTable goals) throws Exception {
        for (Store store : List.of(Store.POSTGRESQL, Store.MARIADB)) {
            if (!stores.contains(store)) {
                continue;
            }
            String heading = "Fenced transactions on " + store.label();
            Map<String, Trials> results = measure(store, heading);
            Spread ratio = Trials.ratio(results, FENCED_LABEL, UNFENCED_LABEL);
            Trials.addTable(page, heading, "transactions", results);
            page.addParagraph("Each of " + THREADS + " threads reads and updates its own row, under the lock of that"
                    + " row. The ratio of fenced to unfenced transactions is " + ratio.format() + ".");
            if (store == Store.POSTGRESQL) {
                goals.addLowerBound("Fenced transactions, PostgreSQL: ratio to unfenced ones", 0.85, ratio);
            }
        }
    }

    private Map<String, Trials> measure(Store store, String heading) throws Exception {
        try (Instances instances = new Instances()) {
            Accounts accounts = instances
                    .start(servers.properties(store, Servers.DEFAULT_DELAY), Accounts.class)
                    .bean(Accounts.class);
            accounts.create(THREADS);
            Map<String, Load> loads = new LinkedHashMap<>();
            loads.put(UNFENCED_LABEL, new Load(THREADS, id -> () -> accounts.depositWithUnfencedLock(id)));
            loads.put(FENCED_LABEL, new Load(THREADS, id -> () -> accounts.depositWithLock(id)));
            for (Load load : loads.values()) {
                schedule.warmUp(load, WARM_UP_ITERATIONS);
            }
            return schedule.measure(heading, loads, ITERATIONS);
        }
    }
}
