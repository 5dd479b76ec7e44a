package io.coordination.benchmarks.recovery;

import com.github.kagkarlsson.scheduler.Scheduler;
import dev.dbos.transact.DBOS;
import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.report.EnumVariables;
import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.stores.Schedule;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares durable operations with DBOS Transact, db-scheduler and a plain transaction, and measures their recovery
 * after a kill. The environment variables {@code RECOVERY} and {@code CONTENDERS} select the parts of the suite and the
 * implementations; the default is all.
 */
public final class RecoverySuite {

    /** Spring Boot's default pool size. */
    private static final int SMALL_POOL_SIZE = 10;

    private static final int THREADS = Shop.MAXIMUM_THREADS;
    private static final List<Workload> WORKLOADS = List.of(Workload.values());

    private final Schedule schedule;
    private final Set<Part> parts;
    private final Set<Implementation> implementations;
    private final ResultPage page = new ResultPage("Durable operations, and their recovery");
    private final RatioTable ratios = new RatioTable();

    public RecoverySuite(int rounds, Duration iteration, Map<String, String> environment) {
        this.schedule = new Schedule(rounds, iteration);
        this.parts = parts(environment);
        this.implementations = implementations(environment);
    }

    /** Whether all parts and implementations are selected. */
    public static boolean isComplete(Map<String, String> environment) {
        return parts(environment).size() == Part.values().length
                && implementations(environment).size() == Implementation.values().length;
    }

    private static Set<Part> parts(Map<String, String> environment) {
        return EnumVariables.parse(environment, "RECOVERY", Part.class);
    }

    private static Set<Implementation> implementations(Map<String, String> environment) {
        Set<Implementation> implementations = EnumVariables.parse(environment, "CONTENDERS", Implementation.class);
        // The plain transaction is always included, because it is the baseline for the ratios in each table
        implementations.add(Implementation.PLAIN);
        return implementations;
    }

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        addDescription();
        try (Servers servers = new Servers()) {
            measureRates(new Throughput(servers, schedule, page, ratios));
            CrashBenchmark crashes = new CrashBenchmark(servers, page);
            if (parts.contains(Part.TAKEOVER)) {
                crashes.measureTakeover(schedule.rounds());
            }
            if (parts.contains(Part.BACKLOG)) {
                crashes.measureBacklog(schedule.rounds());
            }
        }
        ratios.addTo(page);
        return page;
    }

    private void measureRates(Throughput throughput) throws Exception {
        List<Integer> threadCounts = new ArrayList<>();
        if (parts.contains(Part.SINGLE)) {
            threadCounts.add(1);
        }
        if (parts.contains(Part.SMALL_POOL)) {
            threadCounts.add(THREADS);
        }
        if (!threadCounts.isEmpty()) {
            throughput.measure(Store.POSTGRESQL, SMALL_POOL_SIZE, threadCounts, WORKLOADS, implementations);
        }
        if (parts.contains(Part.LARGE_POOL)) {
            throughput.measure(Store.POSTGRESQL, THREADS, List.of(THREADS), WORKLOADS, implementations);
        }
        if (parts.contains(Part.MARIADB)) {
            throughput.measure(
                    Store.MARIADB,
                    SMALL_POOL_SIZE,
                    List.of(1, THREADS),
                    List.of(Workload.READ_UPDATE_INSERT),
                    implementations);
        }
    }

    private void addDescription() {
        page.addList(
                List.of(
                        "The servers are those of [stores](stores.md): each response takes "
                                + Servers.DEFAULT_DELAY.toMillis() + " ms, and the databases flush each commit.",
                        "The rows of a table take turns in one Spring Boot application, with the same pool and tables. Each thread sells to its own account, and waits for each result. The run fails unless each call has made exactly one sale, and none was refunded.",
                        "**`durable`** is `@AtomicOperation(durable = true, rollback = ...)` on the `@Transactional` method. It has `store: jdbc`, and otherwise the default settings. With an `id` it also keeps each result, as DBOS does.",
                        "Each contender is warmed up until the JIT compiler is idle, for at most 45 s.",
                        "The starter opens its usual connections in addition to the pool, so the"
                                + " competing libraries get a second pool of the same size for their own"
                                + " statements.",
                        "DBOS Transact " + Machine.version(DBOS.class)
                                + " runs a workflow without a queue. Its one step calls the `@Transactional` method. That is cheaper than its transactional step, but a crash can repeat the sale.",
                        "db-scheduler " + Machine.version(Scheduler.class) + " has " + THREADS
                                + " threads and `pollUsingLockAndFetch(1.0, 4.0)`. The caller schedules a task for now, calls `triggerCheckForDueExecutions`, and waits for a future in memory. The task deletes its row in the transaction of the sale.",
                        "After a crash, the competing libraries run the work again, whereas the"
                                + " starter undoes it.",
                        "Commits are the server's count of transactions that wrote something. Operations can share a commit. The starter closes finished operations in the background, so the last of those writes follow the timed part of a trial."));
    }
}
