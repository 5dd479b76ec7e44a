package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.redisson.Redisson;
import org.redisson.api.RPermitExpirableSemaphore;
import org.redisson.api.RedissonClient;

/** Compares locks with several permits to Redisson's expirable semaphore. */
public final class PermitsSuite {

    private static final String REDISSON = "Redis, Redisson `RPermitExpirableSemaphore`";

    /** The number of warm-up iterations for each subject before the first round. */
    private static final int WARM_UP_ITERATIONS = 5;

    /** The single-threaded scenario comes last, because its few calls would never trigger JIT compilation. */
    private enum Scenario {
        FREE("200 threads, 1,000 permits, no work", 200, 1_000, 0),
        HALF("200 threads, 100 permits, 10 ms of work", 200, 100, 10),
        FEW("200 threads, 5 permits, no work", 200, 5, 0),
        FEW_WITH_WORK("20 threads, 5 permits, 10 ms of work", 20, 5, 10),
        FEW_WITH_LONG_WORK("20 threads, 5 permits, 50 ms of work", 20, 5, 50),
        ALONE("One thread, 5 permits, no work", 1, 5, 0);

        final String label;
        final int threads;
        final int permits;
        final long workMillis;

        Scenario(String label, int threads, int permits, long workMillis) {
            this.label = label;
            this.threads = threads;
            this.permits = permits;
            this.workMillis = workMillis;
        }

        void simulateWork() throws InterruptedException {
            TimeUnit.MILLISECONDS.sleep(workMillis);
        }
    }

    private final Schedule schedule;

    /** The call factories of the two instances, for each subject (an implementation on one store). */
    private final Map<String, List<Function<Scenario, Load.Call>>> subjects = new LinkedHashMap<>();

    public PermitsSuite(int rounds, Duration iteration) {
        this.schedule = new Schedule(rounds, iteration);
    }

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        ResultPage page = new ResultPage("Permits");
        page.addList(List.of(
                "The servers and instances are those of [stores](stores.md): each response takes "
                        + Servers.DEFAULT_DELAY.toMillis() + " ms, and the databases flush each commit.",
                "The threads are spread over two instances, and all use one lock. A call takes a permit, sleeps for its work, and releases the permit.",
                "Redisson " + Machine.version(Redisson.class)
                        + " has its own connections, and does not renew its permits."));
        GoalTable goals = new GoalTable();
        try (Servers servers = new Servers();
                Instances instances = new Instances()) {
            for (Store store : Store.values()) {
                List<String> properties = servers.properties(store, Servers.DEFAULT_DELAY);
                addSubjects(store, List.of(instances.start(properties), instances.start(properties)));
            }
            for (Load load : loads(Scenario.FREE).values()) {
                schedule.warmUp(load, WARM_UP_ITERATIONS);
            }
            for (Scenario scenario : Scenario.values()) {
                Map<String, Trials> results = schedule.measure(scenario.label, loads(scenario), 1);
                Trials.addTable(page, scenario.label, "calls", results);
                goals.addLowerBound(
                        scenario.label + ", Redis: ratio to Redisson",
                        1,
                        Trials.ratio(results, label(Store.REDIS), REDISSON));
            }
        }
        goals.addTo(page);
        return page;
    }

    private void addSubjects(Store store, List<Instance> instances) {
        subjects.put(
                label(store),
                instances.stream().map(PermitsSuite::starterCallFactory).toList());
        if (store == Store.REDIS) {
            subjects.put(
                    REDISSON,
                    instances.stream().map(PermitsSuite::redissonCallFactory).toList());
        }
    }

    private Map<String, Load> loads(Scenario scenario) {
        Map<String, Load> loads = new LinkedHashMap<>();
        subjects.forEach((label, instances) -> loads.put(
                label,
                new Load(
                        scenario.threads,
                        thread -> instances.get(thread % instances.size()).apply(scenario))));
        return loads;
    }

    private static String label(Store store) {
        return store.label() + ", **permits**";
    }

    private static Function<Scenario, Load.Call> starterCallFactory(Instance instance) {
        DistributedLockManager locks = instance.locks();
        return scenario -> {
            Resource lock = Resource.of("benchmark", scenario.name());
            LockOptions options = locks.optionsFor(lock).withPermits(scenario.permits);
            return () -> locks.run(lock, options, lease -> scenario.simulateWork());
        };
    }

    private static Function<Scenario, Load.Call> redissonCallFactory(Instance instance) {
        RedissonClient client = ThirdPartyLockers.redissonClient(instance);
        return scenario -> {
            RPermitExpirableSemaphore semaphore = client.getPermitExpirableSemaphore("redisson:" + scenario.name());
            semaphore.trySetPermits(scenario.permits);
            return () -> {
                String permit = semaphore.acquire(ThirdPartyLockers.EXPIRY.toSeconds(), TimeUnit.SECONDS);
                try {
                    scenario.simulateWork();
                } finally {
                    semaphore.release(permit);
                }
            };
        };
    }
}
