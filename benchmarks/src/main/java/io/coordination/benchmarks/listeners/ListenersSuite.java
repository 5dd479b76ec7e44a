package io.coordination.benchmarks.listeners;

import com.github.kagkarlsson.scheduler.Scheduler;
import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.report.Latencies;
import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.benchmarks.report.WarmUp;
import io.coordination.benchmarks.stores.Instance;
import io.coordination.benchmarks.stores.Instances;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.modulith.events.ApplicationModuleListener;

/**
 * Compares once-per-application listeners with Spring Modulith, db-scheduler and direct calls. The variable
 * {@code THREADS} sets the number of handler threads (4).
 */
public final class ListenersSuite {

    private static final List<Store> DATABASES = List.of(Store.POSTGRESQL, Store.MARIADB);

    /** The number of orders per handler thread and per second of an iteration. */
    private static final int ORDERS_PER_THREAD_SECOND = 100;

    private static final int SMALL_KEY_COUNT = 20;

    /** The number of iterations per round, shared by all rows of the latency table. */
    private static final int IDLE_ITERATIONS = 12;

    private final int rounds;
    private final Duration iteration;
    private final int threads;
    private final int orders;

    private final ResultPage page = new ResultPage("Listeners that run once per application");
    private final RatioTable ratios = new RatioTable();
    private final Map<String, Shop> shops = new LinkedHashMap<>();

    public ListenersSuite(int rounds, Duration iteration, Map<String, String> environment) {
        this.rounds = rounds;
        this.iteration = iteration;
        this.threads = Integer.parseInt(environment.getOrDefault("THREADS", "4"));
        this.orders = threads * (int) Math.max(2, ORDERS_PER_THREAD_SECOND * iteration.toMillis() / 1_000);
    }

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        try (Servers servers = new Servers()) {
            Setup setup = new Setup(servers, threads);
            describeSetup(setup);
            try (Instances instances = new Instances()) {
                for (Store store : DATABASES) {
                    for (Contender contender : Contender.values()) {
                        shops.put(contender.labelOn(store), contender.start(setup, instances, store));
                    }
                }
                warmUp();
                for (Handler handler : Handler.values()) {
                    measureBacklog(handler);
                }
                for (Handler handler : Handler.values()) {
                    measurePublishing(handler, handler.label);
                }
                startPairs(setup, instances);
                measureLatency();
            }
            shops.clear();
            try (Instances instances = new Instances()) {
                for (Store store : DATABASES) {
                    for (Contender contender : Contender.values()) {
                        shops.put(contender.labelOn(store), contender.startWithJpa(setup, instances, store));
                    }
                }
                warmUp();
                measurePublishing(Handler.INSERT, "one JPA entity");
                page.addParagraph(
                        "The publisher and the handler each persist an entity, which Hibernate inserts during the commit.");
            }
            shops.clear();
            measureManyListeners(setup);
        }
        ratios.addTo(page);
        return page;
    }

    private void measureManyListeners(Setup setup) throws Exception {
        try (Instances instances = new Instances()) {
            for (Store store : DATABASES) {
                for (Contender contender : List.of(Contender.STARTER, Contender.MODULITH)) {
                    shops.put(contender.labelOn(store), contender.startWithOtherListeners(setup, instances, store));
                }
            }
            warmUp();
            measurePublishing(Handler.INSERT, (OtherListeners.COUNT + 1) + " listeners");
            page.addParagraph(
                    "One listener inserts the shipment. The others listen to another type, with the starter on the same topic.");
        }
    }

    private void describeSetup(Setup setup) {
        page.addList(List.of(
                "The servers are the same as in [stores](stores.md): each response takes "
                        + Servers.DEFAULT_DELAY.toMillis() + " ms, and the databases flush each commit.",
                "Each row is a Spring Boot application with its own database, a pool of " + setup.poolSize()
                        + " connections, " + setup.publishers() + " publishing threads and " + threads
                        + " handler threads. The starter also opens its usual connections outside the pool.",
                "The handler inserts a shipment, in some trials after reading the order. A trial has " + orders
                        + " orders. The run fails unless each order has exactly one shipment.",
                "**`oncePerApplication`** uses `store: jdbc` and the default settings."
                        + " Each order has its own key, unless the row states otherwise."
                        + " The other libraries do not guarantee message order.",
                "Spring Modulith " + Machine.version(ApplicationModuleListener.class)
                        + " uses its JDBC registry, `@ApplicationModuleListener` and `completion-mode:"
                        + " delete`. It records completion in separate transactions, so a call can be"
                        + " repeated after a crash. Its backlog is held in memory.",
                "db-scheduler " + Machine.version(Scheduler.class)
                        + " uses `pollUsingLockAndFetch(1.0, 4.0)`, and on MariaDB, which it supports only so,"
                        + " `pollUsingFetch(1.0, 4.0)`."
                        + " The publisher schedules a task in its transaction, and calls"
                        + " `triggerCheckForDueExecutions` after the commit."
                        + " The task deletes its row in the handler's transaction.",
                "Direct calls are the upper bound: after the publisher's commit, a thread pool"
                        + " calls the handler in a transaction. No message is stored."));
    }

    private void warmUp() throws Exception {
        // In turns and with pauses, as in the measurement: otherwise its first trials discard compiled code
        WarmUp.untilCompiled(turn -> {
            Handler handler = turn % 2 == 0 ? Handler.READ_AND_INSERT : Handler.INSERT;
            for (Map.Entry<String, Shop> entry : shops.entrySet()) {
                // Most of the code is the same for both databases
                boolean isPostgres = entry.getKey().startsWith(Store.POSTGRESQL.label());
                Shop.Rates unused = entry.getValue().publishAndHandle(handler, isPostgres ? 2 * orders : orders / 4);
                entry.getValue().verify();
            }
        });
    }

    /** Starts applications with two instances each, only one of which has the listener. */
    private void startPairs(Setup setup, Instances instances) throws Exception {
        for (Store store : DATABASES) {
            List<String> properties = setup.starterProperties(store, Servers.DEFAULT_DELAY, "pair");
            Instance listener = instances.start(properties, Shipping.class, DurableTopic.Listener.class);
            Shop pair = new Shop(instances.start(properties, DurableTopic.class), listener, setup.publishers());
            Shop.Rates unused = pair.publishAndHandle(Handler.INSERT, orders);
            shops.put(remoteListenerLabel(store), pair);
        }
        verifyShops();
    }

    private void measureBacklog(Handler handler) throws Exception {
        Rates handled = new Rates("Draining a backlog, " + handler.label);
        for (int round = 0; round < rounds; round++) {
            for (Map.Entry<String, Shop> entry : shops.entrySet()) {
                Shop shop = entry.getValue();
                handled.add(entry.getKey(), shop.handleBacklog(handler, orders, Shop.UNIQUE_KEYS));
                shop.verify();
                if (entry.getKey().equals(Contender.STARTER.labelOn(Store.POSTGRESQL))) {
                    String label = entry.getKey() + ", " + SMALL_KEY_COUNT + " keys";
                    handled.add(label, shop.handleBacklog(handler, orders, id -> id % SMALL_KEY_COUNT));
                    shop.verify();
                }
            }
        }
        List<List<String>> rows = handled.labels().stream()
                .map(label -> List.of(label, handled.of(label).format()))
                .toList();
        page.addTable(handled.title(), List.of("", "handled per second"), rows);
        if (handler == Handler.INSERT) {
            page.addParagraph("Each publisher writes its share of the orders in one transaction, and all commit"
                    + " together. Time is measured from those commits to the handler's last commit.");
        }
        DATABASES.forEach(store -> addRatio(handled, store));
    }

    private void measurePublishing(Handler handler, String work) throws Exception {
        Rates handled = new Rates("From publishing to handling, " + work);
        Rates published = new Rates("Publishing, " + work);
        for (int round = 0; round < rounds; round++) {
            for (Map.Entry<String, Shop> entry : shops.entrySet()) {
                Shop.Rates rates = entry.getValue().publishAndHandle(handler, orders);
                published.add(entry.getKey(), rates.published());
                handled.add(entry.getKey(), rates.handled());
                entry.getValue().verify();
            }
        }
        List<List<String>> rows = handled.labels().stream()
                .map(label -> List.of(
                        label, handled.of(label).format(), published.of(label).format()))
                .toList();
        page.addTable(handled.title(), List.of("", "handled per second", "published per second"), rows);
        if (work.equals(Handler.INSERT.label)) {
            page.addParagraph("Each publisher transaction inserts one order and publishes it."
                    + " Time is measured from the first transaction to the last commit of the handler"
                    + " (handled) or of a publisher (published).");
        }
        for (Store store : DATABASES) {
            addRatio(published, store);
            addRatio(handled, store);
        }
    }

    private void addRatio(Rates rates, Store store) {
        String best = Stream.of(Contender.MODULITH, Contender.DB_SCHEDULER)
                .map(peer -> peer.labelOn(store))
                .filter(rates.labels()::contains)
                .max(Comparator.comparingDouble(label -> rates.of(label).median()))
                .orElseThrow();
        ratios.add(
                rates.title() + ": ratio to the best peer (" + best + ")",
                rates.ratio(Contender.STARTER.labelOn(store), best));
    }

    private void measureLatency() throws InterruptedException {
        Map<String, Latencies> latencies = new LinkedHashMap<>();
        shops.keySet().forEach(label -> latencies.put(label, new Latencies()));
        List<String> labels = new ArrayList<>(shops.keySet());
        long durationNanos = iteration.toNanos() * rounds * IDLE_ITERATIONS;
        long start = System.nanoTime();
        do {
            // A fixed order could synchronize with the polling interval of an implementation
            Collections.shuffle(labels);
            for (String label : labels) {
                Objects.requireNonNull(latencies.get(label))
                        .add(Objects.requireNonNull(shops.get(label)).measureLatency());
            }
        } while (System.nanoTime() - start < durationNanos);
        verifyShops();
        List<List<String>> rows = new ArrayList<>();
        latencies.forEach((label, samples) -> rows.add(List.of(
                label,
                Spread.formatNumber(millis(samples, 0.5)),
                Spread.formatNumber(millis(samples, 0.99)),
                Integer.toString(samples.count()))));
        page.addTable(
                "From commit to handler when idle", List.of("", "median, ms", "99th percentile, ms", "orders"), rows);
        page.addParagraph("The contenders take turns in random order, one message at a time."
                + " Timing starts before the publisher sends its commit, so it includes that flush, and"
                + " ends at the first line of the handler.");
    }

    private void verifyShops() throws InterruptedException {
        for (Shop shop : shops.values()) {
            shop.verify();
        }
    }

    private static double millis(Latencies samples, double quantile) {
        return Latencies.quantileMicros(List.of(samples), quantile) / 1_000;
    }

    private static String remoteListenerLabel(Store store) {
        return Contender.STARTER.labelOn(store) + " on another instance";
    }
}
