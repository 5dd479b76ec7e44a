package io.coordination.benchmarks.recovery;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.stores.Instance;
import io.coordination.benchmarks.stores.Load;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import io.coordination.benchmarks.stores.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * One application in which the compared implementations run one after another, so that all use the same pool and
 * tables. Not thread-safe.
 */
final class Shop implements AutoCloseable {

    static final int MAXIMUM_THREADS = 100;

    /**
     * The time allowed for the starter to close finished operations in the background. Those commits must be counted,
     * and must not slow the next trial.
     */
    private static final long CLEANUP_MILLIS = 150;

    record Result(Trial trial, double commitsPerSale) {}

    private final Instance instance;
    private final Ledger ledger;
    private final CommitCounter commits;
    private final AtomicLong lastId = new AtomicLong();
    private final Map<Implementation, Long> salesByImplementation = new EnumMap<>(Implementation.class);
    private long expectedCharges;

    Shop(Servers servers, Store store, int poolSize, Set<Implementation> implementations) throws Exception {
        List<String> properties = new ArrayList<>(servers.properties(store, Servers.DEFAULT_DELAY, "shop_" + poolSize));
        properties.add("spring.application.name=shop");
        properties.add("spring.datasource.hikari.maximum-pool-size=" + poolSize);
        List<Class<?>> beans = new ArrayList<>(List.of(Ledger.class, Sales.class));
        boolean hasCompetitors = implementations.stream().anyMatch(Implementation::isCompetitor);
        if (hasCompetitors) {
            beans.addAll(List.of(CompetitorPool.class, DbosSales.class, ScheduledSales.class));
        }
        instance = new Instance(properties, beans.toArray(Class<?>[]::new));
        ledger = instance.bean(Ledger.class);
        ledger.createTables(MAXIMUM_THREADS);
        commits = new CommitCounter(store, instance.bean(JdbcTemplate.class));
        awaitPoolFilled(instance.bean(HikariDataSource.class));
        if (hasCompetitors) {
            awaitPoolFilled(instance.bean(CompetitorPool.class).dataSource());
        }
    }

    private static void awaitPoolFilled(HikariDataSource pool) throws InterruptedException {
        Await.until(
                () -> pool.getHikariPoolMXBean().getTotalConnections() == pool.getMaximumPoolSize(),
                "the pool has opened its connections");
    }

    /**
     * Runs a trial in which each thread sells to its own account without a pause. Fails unless the implementation has
     * done all of its work.
     */
    Result run(Implementation implementation, Workload workload, int threads, Duration duration) throws Exception {
        Seller seller = seller(implementation);
        long afterId = lastId.get();
        Order[] lastOrders = new Order[threads];
        Load load = new Load(threads, account -> () -> {
            lastOrders[account] = new Order(lastId.incrementAndGet(), account, workload);
            Receipt unused = seller.sell(lastOrders[account]);
        });
        long commitsBefore = commits.count();
        Trial trial = load.run(duration);
        if (implementation.usesStarter()) {
            Thread.sleep(CLEANUP_MILLIS);
        }
        double commitsPerSale = (double) (commits.count() - commitsBefore) / trial.succeeded();

        Ledger.verify("failed calls of " + implementation.label, 0, trial.failed());
        seller.verify(salesByImplementation.merge(implementation, trial.succeeded(), Long::sum), lastOrders[0]);
        expectedCharges += workload == Workload.READ_UPDATE_INSERT ? trial.succeeded() : 0;
        ledger.verifySales(afterId, trial.succeeded());
        ledger.verifyCharges(expectedCharges);
        ledger.verifyRefunds(0);
        // A single caller cannot share its commits with other callers
        if (threads == 1 && implementation != Implementation.PLAIN && commitsPerSale < 2) {
            throw new IllegalStateException(implementation.label + " must commit a record before each sale, but made "
                    + commitsPerSale + " commits for each.");
        }
        return new Result(trial, commitsPerSale);
    }

    private Seller seller(Implementation implementation) {
        Sales sales = instance.bean(Sales.class);
        return switch (implementation) {
            case PLAIN -> sales::sell;
            case DURABLE -> sales::sellDurably;
            case DURABLE_ID -> new IdempotentSales(sales);
            case DBOS -> instance.bean(DbosSales.class);
            case DB_SCHEDULER -> instance.bean(ScheduledSales.class);
        };
    }

    @Override
    public void close() {
        instance.close();
    }
}
