package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.redisson.Redisson;

/**
 * Compares the rate and latency of locks with those of plain SQL statements or Redis commands, and of other libraries.
 */
final class Throughput implements Measurement {

    static final int MANY_THREADS = 200;

    /**
     * The number of warm-up iterations for each subject (a library on one store) before the first round. The JIT
     * compiler occupies a core until the code is compiled.
     */
    private static final int WARM_UP_ITERATIONS = 6;

    /** The single-threaded scenarios come last, because their few calls would never trigger JIT compilation. */
    private enum Scenario {
        MANY_REUSED("200 threads, reused keys", MANY_THREADS, KeyPattern.REUSED),
        MANY_NEW("200 threads, new keys", MANY_THREADS, KeyPattern.NEW),
        MANY_HOT("200 threads in two instances, one hot key", MANY_THREADS, KeyPattern.HOT),
        ONE_REUSED("One thread, reused keys", 1, KeyPattern.REUSED),
        ONE_NEW("One thread, new keys", 1, KeyPattern.NEW);

        final String label;
        final int threads;
        final KeyPattern keyPattern;

        Scenario(String label, int threads, KeyPattern keyPattern) {
            this.label = label;
            this.threads = threads;
            this.keyPattern = keyPattern;
        }
    }

    private record Subject(Store store, Library library) {
        @Override
        public String toString() {
            return store.label() + ", " + library.label();
        }
    }

    private final Servers servers;
    private final Set<Store> stores;
    private final Schedule schedule;

    /** One locker for each instance. */
    private final Map<Subject, List<Locker>> lockers = new LinkedHashMap<>();

    Throughput(Servers servers, Set<Store> stores, Schedule schedule) {
        this.servers = servers;
        this.stores = stores;
        this.schedule = schedule;
    }

    @Override
    public void addTo(ResultPage page, RatioTable ratios) throws Exception {
        page.addList(List.of(
                "A new key was never used before. With reused keys, each thread cycles through "
                        + KeyPattern.REUSED_KEYS_PER_THREAD + " keys of its own.",
                "Redisson " + Machine.version(Redisson.class)
                        + " has its own connections. The bare calls and the other libraries use those of the application.",
                "ShedLock cannot wait, so a refused thread retries after "
                        + ThirdPartyLockers.SHEDLOCK_RETRY_DELAY.toMillis()
                        + " ms. `RedisLockRegistry` uses `PUB_SUB_LOCK`."));
        try (Instances instances = new Instances()) {
            for (Store store : stores) {
                List<String> properties = servers.properties(store, Servers.DEFAULT_DELAY);
                addSubjects(store, instances.start(properties), instances.start(properties));
            }
            for (Load load : loads(Scenario.MANY_NEW).values()) {
                schedule.warmUp(load, WARM_UP_ITERATIONS);
            }
            for (Scenario scenario : Scenario.values()) {
                Map<Subject, Trials> results = measure(scenario);
                Trials.addTable(page, scenario.label, "locks", results);
                stores.forEach(store -> addRatio(ratios, scenario, store, results));
            }
        }
    }

    private void addSubjects(Store store, Instance first, Instance second) {
        for (Library library : Library.values()) {
            if (library.supports(store)) {
                List<Instance> instances = library.supports(KeyPattern.HOT) ? List.of(first, second) : List.of(first);
                lockers.put(
                        new Subject(store, library),
                        instances.stream().map(library::createLocker).toList());
            }
        }
    }

    private Map<Subject, Trials> measure(Scenario scenario) throws InterruptedException {
        Map<Subject, Load> loads = loads(scenario);
        if (scenario.keyPattern == KeyPattern.REUSED) {
            // Use each key once before the first round. With a duration of zero, each thread makes exactly one call.
            for (Load load : loads.values()) {
                for (int key = 0; key < KeyPattern.REUSED_KEYS_PER_THREAD; key++) {
                    schedule.warmUp(load, 0);
                }
            }
        }
        return schedule.measure(scenario.label, loads, 1);
    }

    private Map<Subject, Load> loads(Scenario scenario) {
        Map<Subject, Load> loads = new LinkedHashMap<>();
        lockers.forEach((subject, instanceLockers) -> {
            if (subject.library().supports(scenario.keyPattern)) {
                loads.put(
                        subject,
                        scenario.keyPattern.createLoad(
                                scenario.threads,
                                scenario.keyPattern == KeyPattern.HOT
                                        ? instanceLockers
                                        : instanceLockers.subList(0, 1)));
            }
        });
        return loads;
    }

    private static void addRatio(RatioTable ratios, Scenario scenario, Store store, Map<Subject, Trials> results) {
        if (scenario == Scenario.MANY_HOT) {
            return;
        }
        ratios.add(
                scenario.label + ", " + store.label() + ": ratio to the bare calls",
                Trials.ratio(
                        results,
                        new Subject(store, Library.LEASE),
                        new Subject(store, Library.baselineFor(store, scenario.keyPattern))));
    }
}
