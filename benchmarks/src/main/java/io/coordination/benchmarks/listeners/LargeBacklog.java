package io.coordination.benchmarks.listeners;

import io.coordination.benchmarks.listeners.Shipping.Progress;
import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.Heap;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.benchmarks.stores.Instance;
import io.coordination.benchmarks.stores.Instances;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Compares the heap usage and throughput of a listener that starts with a large backlog against one that starts with a
 * thousand rows.
 */
final class LargeBacklog {

    private static final int SMALL_BACKLOG = 1_000;

    /** Limits the measurement, because handling a million orders would take half an hour. */
    private static final int MAX_HANDLED_ORDERS = 12 * SMALL_BACKLOG;

    private static final double BYTES_PER_MB = 1 << 20;

    private static final String INSERT_ORPHANED_ROWS = """
            insert into coordination_outbox (id, application, owner, written_at, topic, payload)
            select gen_random_uuid(), ?, 'dead/1', (extract(epoch from now()) * 1e6)::bigint - ? + n, ?,
                encode(convert_to(format('{"id":%s,"customer":%s}', n, n), 'UTF8'), 'base64')
            from generate_series(1, ?) n
            """;

    private enum Origin {
        PUBLISHED("published"),
        RELEASE_0_2("written by 0.2");

        final String label;

        Origin(String label) {
            this.label = label;
        }
    }

    private record Result(double firstCallSeconds, double firstRate, double slowestRate, double heapMegabytes) {}

    private final Setup setup;
    private final int size;

    LargeBacklog(Setup setup, int size) {
        if (size <= SMALL_BACKLOG) {
            throw new IllegalArgumentException(
                    "BACKLOG must be greater than " + SMALL_BACKLOG + ", but was " + size + ".");
        }
        this.setup = setup;
        this.size = size;
    }

    void addTo(ResultPage page, GoalTable goals) throws IOException, InterruptedException {
        List<List<String>> rows = new ArrayList<>();
        for (Origin origin : Origin.values()) {
            Result small = measure(origin, SMALL_BACKLOG);
            Result large = measure(origin, size);
            rows.add(row(origin, SMALL_BACKLOG, small));
            rows.add(row(origin, size, large));
            String title = label(origin, size) + ": ";
            goals.addLowerBound(
                    title + "slowest thousand, ratio to a backlog of a thousand",
                    0.9,
                    Spread.of(List.of(large.slowestRate() / small.slowestRate())));
            goals.addUpperBound(
                    title + "additional heap in MB over a backlog of a thousand",
                    1,
                    Spread.of(List.of(large.heapMegabytes() - small.heapMegabytes())));
        }
        page.addTable(
                "A large backlog on PostgreSQL",
                List.of(
                        "",
                        "first call, s",
                        "first thousand, orders per second",
                        "slowest thousand, orders per second",
                        "heap, MB"),
                rows);
        page.addParagraph("The rows accumulate while no instance is running."
                + " The 0.2 rows are inserted with SQL and belong to a dead owner."
                + " One instance then starts and handles up to " + Spread.formatNumber(MAX_HANDLED_ORDERS)
                + " orders with one insert each. The time to the first call is measured from the"
                + " beginning of startup. The heap figure is the peak usage of the instance and the"
                + " delaying relay after garbage collection, sampled every thousand orders."
                + " Each table row is measured once.");
    }

    private static List<String> row(Origin origin, int orders, Result result) {
        return List.of(
                label(origin, orders),
                Spread.formatNumber(result.firstCallSeconds()),
                Spread.formatNumber(result.firstRate()),
                Spread.formatNumber(result.slowestRate()),
                Spread.formatNumber(result.heapMegabytes()));
    }

    private static String label(Origin origin, int orders) {
        return Spread.formatNumber(orders) + " rows, " + origin.label;
    }

    private Result measure(Origin origin, int orders) throws IOException, InterruptedException {
        String database = origin.name().toLowerCase(Locale.ROOT) + "_" + orders;
        createBacklog(database, origin, orders);
        List<String> properties = setup.starterProperties(Store.POSTGRESQL, Servers.DEFAULT_DELAY, database);
        long heapBefore = Heap.usedBytes();
        long start = System.nanoTime();
        Result result;
        try (Instances instances = new Instances()) {
            Shipping shipping = instances
                    .start(properties, Shipping.class, DurableTopic.Listener.class)
                    .bean(Shipping.class);
            Progress first = shipping.await(SMALL_BACKLOG);
            double firstRate = Shop.perSecond(first.shipped(), first.latestCommitAt() - first.firstCallAt());
            double slowestRate = firstRate;
            long heap = Heap.usedBytes();
            while (shipping.progress().shipped() + 2 * SMALL_BACKLOG <= Math.min(orders, MAX_HANDLED_ORDERS)) {
                // Start at a commit after the garbage collections, so that they are excluded from the time
                Progress from = shipping.await(shipping.progress().shipped() + 1);
                Progress to = shipping.await(from.shipped() + SMALL_BACKLOG);
                double rate =
                        Shop.perSecond(to.shipped() - from.shipped(), to.latestCommitAt() - from.latestCommitAt());
                slowestRate = Math.min(slowestRate, rate);
                heap = Math.max(heap, Heap.usedBytes());
            }
            result = new Result(
                    (first.firstCallAt() - start) / 1e9, firstRate, slowestRate, (heap - heapBefore) / BYTES_PER_MB);
            long unused = shipping.countShipments();
        }
        System.out.println(label(origin, orders) + ": " + result);
        return result;
    }

    private void createBacklog(String database, Origin origin, int orders) throws IOException {
        List<String> properties = setup.starterProperties(Store.POSTGRESQL, Duration.ZERO, database);
        // Create the tables and register the listener
        new Instance(properties, Shipping.class, DurableTopic.Listener.class).close();
        try (Instances instances = new Instances()) {
            switch (origin) {
                case PUBLISHED -> publish(instances.start(properties, DurableTopic.class), orders);
                case RELEASE_0_2 ->
                    instances
                            .start(setup.propertiesWithoutStore(Store.POSTGRESQL, Duration.ZERO, database))
                            .bean(JdbcTemplate.class)
                            .update(INSERT_ORPHANED_ROWS, Setup.APPLICATION, orders, DurableTopic.NAME, orders);
            }
        }
    }

    private static void publish(Instance publisher, int orders) {
        OrderDelivery topic = publisher.bean(OrderDelivery.class);
        TransactionTemplate transaction = publisher.bean(TransactionTemplate.class);
        for (long first = 1; first <= orders; first += SMALL_BACKLOG) {
            LongStream ids = LongStream.rangeClosed(first, Math.min(orders, first + SMALL_BACKLOG - 1));
            transaction.executeWithoutResult(status -> ids.forEach(id -> topic.publish(new Order(id, id))));
        }
    }
}
