package io.coordination.benchmarks.jobs;

import io.coordination.benchmarks.jobs.JobCluster.Result;
import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;

/**
 * Counts the store calls caused by scheduled jobs, compared with ShedLock. The environment variables {@code JOBS} and
 * {@code INSTANCES} override the default sizes.
 */
public final class JobsSuite {

    /** ShedLock's {@code lockAtLeastFor}, as a percentage of the period. */
    static final int LOCK_AT_LEAST_PERCENT = 50;

    private static final int DEFAULT_JOBS = 500;
    private static final int DEFAULT_INSTANCES = 20;
    private static final List<Integer> SCHEDULER_THREADS = List.of(1, 8);
    private static final Duration PERIOD = Duration.ofSeconds(6);
    private static final Duration SINGLE_JOB_PERIOD = Duration.ofSeconds(1);
    private static final Duration IDLE_DURATION = Duration.ofSeconds(5);

    private final int rounds;
    private final int jobs;
    private final int instances;
    private final ResultPage page = new ResultPage("Scheduled jobs");
    private final RatioTable ratios = new RatioTable();

    public JobsSuite(int rounds, Map<String, String> environment) {
        this.rounds = rounds;
        this.jobs = Integer.parseInt(environment.getOrDefault("JOBS", Integer.toString(DEFAULT_JOBS)));
        this.instances = Integer.parseInt(environment.getOrDefault("INSTANCES", Integer.toString(DEFAULT_INSTANCES)));
    }

    /** Whether the default sizes are used. */
    public static boolean isComplete(Map<String, String> environment) {
        return !environment.containsKey("JOBS") && !environment.containsKey("INSTANCES");
    }

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        describeSetup();
        List<List<String>> idleRows = new ArrayList<>();
        for (Store store : List.of(Store.POSTGRESQL, Store.REDIS)) {
            try (Servers servers = new Servers();
                    JobCluster cluster = new JobCluster(servers, store, instances)) {
                measureTicks(cluster, store);
                idleRows.add(measureIdle(cluster, store));
            }
        }
        page.addTable(
                "Round trips of all instances in " + IDLE_DURATION.toSeconds() + " s without a tick",
                List.of("", "with " + jobs + " jobs", "of which for job rows", "without these jobs"),
                idleRows);
        page.addParagraph("Each instance also reads all its jobs in a single call every 5 minutes.");
        ratios.addTo(page);
        return page;
    }

    private void measureTicks(JobCluster cluster, Store store) throws InterruptedException {
        List<List<String>> rows = new ArrayList<>();
        Map<String, Map<Library, List<Result>>> manyJobs = new LinkedHashMap<>();
        for (Library library : Library.values()) {
            cluster.schedule(library, jobs, PERIOD);
            List<Result> warmUp = cluster.measure(1, PERIOD);
            System.out.println(store.label() + ", " + library.label + ", warm-up: " + warmUp);
            for (int threads : SCHEDULER_THREADS) {
                cluster.setSchedulerThreads(threads);
                String setting = jobs + " jobs, " + threads + (threads == 1 ? " thread" : " threads");
                List<Result> results = cluster.measure(rounds, PERIOD);
                rows.add(row(library.label + ", " + setting, jobs, results));
                manyJobs.computeIfAbsent(setting, key -> new EnumMap<>(Library.class))
                        .put(library, results);
            }
        }
        cluster.setSchedulerThreads(1);
        Map<Library, List<Result>> singleJob = new EnumMap<>(Library.class);
        for (Library library : Library.values()) {
            cluster.schedule(library, 1, SINGLE_JOB_PERIOD);
            List<Result> results =
                    cluster.measure(1 + rounds, SINGLE_JOB_PERIOD).subList(1, 1 + rounds);
            singleJob.put(library, results);
            rows.add(row(library.label + ", 1 job", 1, results));
        }
        if (store == Store.POSTGRESQL) {
            ratios.add(
                    "Round trips for one job, PostgreSQL: ratio to ShedLock",
                    ratio(singleJob, result -> result.calls().roundTrips()));
        } else {
            manyJobs.forEach((setting, results) -> ratios.add(
                    "Time until all have run, Redis, " + setting + ": ratio to ShedLock",
                    ratio(results, Result::millis)));
        }
        page.addTable(
                store.label() + ", " + instances + " instances: per job and tick",
                List.of("", "runs", "round trips", "statements", "of which for job rows", "ms until all have run"),
                rows);
    }

    private static List<String> row(String label, double jobs, List<Result> results) {
        System.out.println(label + ": " + results);
        boolean allJobsRan = results.stream().allMatch(result -> result.jobs() == jobs);
        return List.of(
                label,
                spread(results, result -> result.runs() / jobs).format(),
                spread(results, result -> result.calls().roundTrips() / jobs).format(),
                spread(results, result -> result.calls().statements() / jobs).format(),
                spread(results, result -> result.calls().jobRowStatements() / jobs)
                        .format(),
                allJobsRan ? spread(results, Result::millis).format() : "some did not run");
    }

    private static Spread ratio(Map<Library, List<Result>> results, ToDoubleFunction<Result> metric) {
        Function<Library, List<Double>> values = library -> Objects.requireNonNull(results.get(library)).stream()
                .map(metric::applyAsDouble)
                .toList();
        return Spread.ofPairs(
                values.apply(Library.STARTER), values.apply(Library.SHEDLOCK), (ours, theirs) -> ours / theirs);
    }

    private static Spread spread(List<Result> results, ToDoubleFunction<Result> metric) {
        return Spread.of(results.stream().map(metric::applyAsDouble).toList());
    }

    private List<String> measureIdle(JobCluster cluster, Store store) throws InterruptedException {
        cluster.scheduleYearly(0);
        CallCounts withoutJobs = countIdleCalls(cluster);
        cluster.scheduleYearly(jobs);
        CallCounts withJobs = countIdleCalls(cluster);
        return List.of(
                store.label(),
                Long.toString(withJobs.roundTrips()),
                Long.toString(withJobs.jobRowStatements()),
                Long.toString(withoutJobs.roundTrips()));
    }

    /** Starts counting once the calls caused by changing the jobs have stopped. */
    private static CallCounts countIdleCalls(JobCluster cluster) throws InterruptedException {
        CallCounts recentCalls;
        do {
            recentCalls = cluster.countCallsDuring(Duration.ofMillis(500));
        } while (recentCalls.jobRowStatements() > 0);
        return cluster.countCallsDuring(IDLE_DURATION);
    }

    private void describeSetup() {
        page.addList(List.of(
                "The servers are the same as in [stores](stores.md): each response takes "
                        + Servers.DEFAULT_DELAY.toMillis() + " ms, and PostgreSQL flushes each commit.",
                instances
                        + " Spring Boot applications run in one JVM. Each has all jobs, and Spring's scheduler has the"
                        + " stated number of threads. The default is one thread. ShedLock's jobs run on those threads."
                        + " The starter gives each run a thread of its own.",
                "The " + jobs + " jobs are beans with `@Scheduled` and `@SchedulerLock(name = \"job\", key ="
                        + " \"target.name\")`. All have the same cron expression, with a tick every "
                        + PERIOD.toSeconds()
                        + " s. The single job ticks every second. A run only increments a counter.",
                "ShedLock uses the same schedules, database time, and a `lockAtLeastFor` of " + LOCK_AT_LEAST_PERCENT
                        + " % of the period. Its tasks call the `LockingTaskExecutor` that its"
                        + " annotation uses. Its Redis provider is version " + Machine.version(RedisLockProvider.class)
                        + ".",
                "A relay counts all requests on all connections during a period, including"
                        + " lock requests and connection pool checks." + " Statements include `begin` and `commit`."
                        + " On Redis, each command or script counts as one statement and one round trip.",
                "A round is one tick. The instances, the relay and the server share the CPU,"
                        + " which affects the measured times."));
    }
}
