package io.coordination.benchmarks.footprint;

import io.coordination.annotation.WithLock;
import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.messages.WaitingMessages;
import io.coordination.benchmarks.report.Cost;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.benchmarks.stores.StoreGrowth;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;

/** Measures time and memory per item at 1, 10 and 100 times a typical size. */
public final class GrowthSuite {

    private static final Resource SEAT = Resource.named("seat");

    private interface Measurement {
        Cost measure(int size) throws Exception;
    }

    private final int rounds;
    private final ResultPage page = new ResultPage("How costs scale");

    public GrowthSuite(int rounds) {
        this.rounds = rounds;
    }

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        page.addParagraph("Each figure is per item, so equal figures mean linear growth."
                + " All items are created, their heap usage is measured, and then they are released."
                + " Locks are local to this JVM unless a store is named.");
        measureScaling("Held names", 1_000, GrowthSuite::measureHeldLocks);
        measureScaling("Waiters for one name, granted", 100, size -> measureWaiters(size, waiters -> {}));
        measureScaling(
                "Waiters for one name, cancelled in reverse order",
                100,
                size -> measureWaiters(size, waiters -> {
                    Collections.reverse(waiters);
                    waiters.forEach(waiter -> waiter.cancel(false));
                }));
        try (var app = new SpringApplicationBuilder(Seats.class)
                .web(WebApplicationType.NONE)
                .run("--logging.level.root=off", "--spring.main.banner-mode=off", "--coordination.store=local")) {
            measureScaling(
                    "Calls to `@WithLock` with different keys in one transaction",
                    200,
                    size -> measureLocksInTransaction(app, size));
        }
        measureScaling("Queued operations", 1_000, GrowthSuite::measureQueuedOperations);
        measureScaling("Unread messages of 100 bytes, total for sender and receiver", 1_000, WaitingMessages::measure);
        measureScaling("Rows in PostgreSQL: time per lock, bytes per row", 10_000, StoreGrowth::measureWithRows);
        measureScaling(
                "Instances on Redis, 10,000 names: time per lock, bytes per instance",
                1,
                size -> StoreGrowth.measureWithInstances(size, 10_000));
        measureScaling(
                "Instances on Redis, one name: time per lock, bytes per instance",
                1,
                size -> StoreGrowth.measureWithInstances(size, 1));
        return page;
    }

    private void measureScaling(String title, int baseSize, Measurement measurement) throws Exception {
        Cost unused = measurement.measure(100 * baseSize);
        List<List<String>> rows = new ArrayList<>();
        for (int size = baseSize; size <= 100 * baseSize; size *= 10) {
            List<Cost> costs = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                costs.add(measurement.measure(size));
            }
            rows.add(List.of(
                    "" + size,
                    Spread.of(costs.stream().map(Cost::micros).toList()).format(),
                    Spread.of(costs.stream().map(Cost::bytes).toList()).format()));
        }
        System.out.println(title + " " + rows);
        page.addTable(title, List.of("size", "µs", "bytes"), rows);
    }

    private static Cost measureHeldLocks(int size) throws Exception {
        try (var locks = DistributedLockManager.inThisJvm()) {
            List<Lease> held = new ArrayList<>();
            return Cost.of(
                    size,
                    () -> {
                        for (int i = 0; i < size; i++) {
                            held.add(locks.acquire(Resource.of("seat", "" + i)));
                        }
                    },
                    () -> held.forEach(Lease::close));
        }
    }

    private static Cost measureWaiters(int size, Consumer<List<CompletableFuture<Lease>>> beforeRelease)
            throws Exception {
        try (var locks = DistributedLockManager.inThisJvm()) {
            Lease held = locks.acquire(SEAT);
            List<CompletableFuture<Lease>> waiters = new ArrayList<>();
            return Cost.of(
                    size,
                    () -> {
                        for (int i = 0; i < size; i++) {
                            waiters.add(locks.acquireAsync(SEAT, LockOptions.defaults()));
                        }
                    },
                    () -> {
                        beforeRelease.accept(waiters);
                        held.close();
                        waiters.stream()
                                .filter(waiter -> !waiter.isCancelled())
                                .forEach(waiter -> waiter.join().close());
                    });
        }
    }

    private static Cost measureLocksInTransaction(ApplicationContext app, int size) throws Exception {
        PlatformTransactionManager transactions = app.getBean(PlatformTransactionManager.class);
        var status = transactions.getTransaction(null);
        return Cost.of(
                size,
                () -> IntStream.range(0, size).forEach(app.getBean(Seats.class)::sell),
                () -> transactions.commit(status));
    }

    private static Cost measureQueuedOperations(int size) throws Exception {
        try (var operations =
                new OperationExecutorBuilder().queueCapacity(2 * size).build()) {
            CompletableFuture<String> gate = new CompletableFuture<>();
            Operation<String> operation = Operation.of("wait", context -> gate.join());
            return Cost.of(size, () -> IntStream.range(0, size).forEach(i -> operations.submit(operation)), () -> {
                gate.complete("");
                operations.execute(operation);
            });
        }
    }

    @EnableAutoConfiguration(excludeName = "com.baomidou.lock.spring.boot.autoconfigure.LockAutoConfiguration")
    static class Seats {

        @Bean
        static PlatformTransactionManager transactions() {
            return new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
        }

        @WithLock(name = "seat", key = "#p0")
        public void sell(int seat) {}
    }
}
