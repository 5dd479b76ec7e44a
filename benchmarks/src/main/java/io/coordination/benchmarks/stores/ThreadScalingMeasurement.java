package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Measures the rate and latency of leases when the load grows tenfold. */
final class ThreadScalingMeasurement implements Measurement {

    private static final List<Integer> THREAD_COUNTS = List.of(Throughput.MANY_THREADS, 10 * Throughput.MANY_THREADS);
    private static final int WARM_UP_ITERATIONS = 1;
    private static final int ITERATIONS = 2;

    private final Servers servers;
    private final Set<Store> stores;
    private final Schedule schedule;

    ThreadScalingMeasurement(Servers servers, Set<Store> stores, Schedule schedule) {
        this.servers = servers;
        this.stores = stores;
        this.schedule = schedule;
    }

    @Override
    public void addTo(ResultPage page, RatioTable ratios) throws Exception {
        try (Instances instances = new Instances()) {
            Map<String, Load> loads = new LinkedHashMap<>();
            for (Store store : stores) {
                Locker locker = Locker.forStarter(instances.start(servers.properties(store, Servers.DEFAULT_DELAY)));
                for (int threads : THREAD_COUNTS) {
                    Load load = KeyPattern.NEW.createLoad(threads, List.of(locker));
                    schedule.warmUp(load, WARM_UP_ITERATIONS);
                    loads.put(store.label() + ", " + Spread.formatNumber(threads) + " threads", load);
                }
            }
            String heading = "Ten times the load, new keys";
            Trials.addTable(page, heading, "locks", schedule.measure(heading, loads, ITERATIONS));
        }
    }
}
