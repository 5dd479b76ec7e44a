package io.coordination.benchmarks.transactions;

import io.coordination.benchmarks.report.Latencies;
import io.coordination.benchmarks.stores.Instance;
import io.coordination.benchmarks.stores.Instances;
import io.coordination.benchmarks.stores.Load;
import io.coordination.benchmarks.stores.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.JdbcTemplate;

/** The instances of an application with accounts, and the loads that run on them. */
final class Bank implements AutoCloseable {

    enum Access {
        JDBC,
        JPA
    }

    /** @param readP99Millis the 99th percentile of the reads of another row */
    record HotTrial(Trial deposits, double readP99Millis) {}

    private record Branch(JdbcTemplate jdbc, Map<Contender, LongConsumer> calls) {}

    private static final int ROWS_PER_INSERT = 1_000;
    private static final Duration READ_INTERVAL = Duration.ofMillis(10);

    /** The setting for caught deadlocks needs instances of its own, which a fleet has no room for. */
    private static final int MAX_BRANCHES_WITHOUT_DETECTION = 2;

    private final Instances instances = new Instances();
    private final List<Branch> branches = new ArrayList<>();
    private final AtomicLong keys = new AtomicLong();
    private final Database database;
    private final Access access;
    private final List<String> properties;
    private final String redisAddress;

    Bank(Database database, Access access, List<String> connection, String redisAddress) {
        this.database = database;
        this.access = access;
        this.redisAddress = redisAddress;
        this.properties = new ArrayList<>(connection);
        properties.add("benchmark.jpa=" + (access == Access.JPA));
        if (database != Database.POSTGRESQL) {
            properties.add("spring.datasource.hikari.transaction-isolation=TRANSACTION_READ_COMMITTED");
        }
        growTo(1);
        JdbcTemplate jdbc = branches.get(0).jdbc();
        jdbc.execute("create table account (id bigint primary key, balance bigint not null)");
        for (int first = 0; first < Accounts.ROWS; first += ROWS_PER_INSERT) {
            jdbc.update(IntStream.range(first, first + ROWS_PER_INSERT)
                    .mapToObj(id -> "(" + id + ", 0)")
                    .collect(Collectors.joining(", ", "insert into account values ", "")));
        }
    }

    void growTo(int size) {
        while (branches.size() < size) {
            Class<?> accounts = access == Access.JPA ? JpaAccounts.class : Accounts.class;
            Instance instance = instances.start(properties, accounts);
            Map<Contender, LongConsumer> calls = new EnumMap<>(Contender.class);
            for (Contender contender : EnumSet.complementOf(EnumSet.of(Contender.WITHOUT_DETECTION))) {
                calls.put(contender, contender.createCall(instance, database, redisAddress));
            }
            // It changes nothing on PostgreSQL, and the latest release lacks it
            if (database != Database.POSTGRESQL
                    && branches.size() < MAX_BRANCHES_WITHOUT_DETECTION
                    && System.getenv("RELEASE") == null) {
                List<String> changed = new ArrayList<>(properties);
                changed.add("coordination.locks.detect-caught-deadlocks=false");
                calls.put(
                        Contender.WITHOUT_DETECTION,
                        Contender.WITHOUT_DETECTION.createCall(
                                instances.start(changed, accounts), database, redisAddress));
            }
            branches.add(new Branch(instance.bean(JdbcTemplate.class), calls));
        }
    }

    /** Returns those that all instances have. */
    Set<Contender> contenders() {
        return branches.get(branches.size() - 1).calls().keySet();
    }

    Trial runNewKeys(Contender contender, int threads, Duration duration) throws InterruptedException {
        return run(contender, threads, keys::incrementAndGet, duration);
    }

    /** The reads arrive on a schedule, so a slow one does not hold back the next. */
    HotTrial runHotKey(Contender contender, int threads, Duration duration) throws InterruptedException {
        long key = keys.incrementAndGet();
        List<CompletableFuture<Long>> reads = new ArrayList<>();
        ExecutorService readers = Executors.newCachedThreadPool();
        try {
            for (int i = 1; i < duration.dividedBy(READ_INTERVAL); i++) {
                JdbcTemplate jdbc = branches.get(i % branches.size()).jdbc();
                reads.add(CompletableFuture.supplyAsync(
                        () -> timeRead(jdbc, key + 1),
                        CompletableFuture.delayedExecutor(i * READ_INTERVAL.toNanos(), TimeUnit.NANOSECONDS, readers)));
            }
            Trial deposits = run(contender, threads, () -> key, duration);
            Latencies latencies = new Latencies();
            reads.forEach(read -> latencies.add(read.join()));
            return new HotTrial(deposits, Latencies.quantileMicros(List.of(latencies), 0.99) / 1_000);
        } finally {
            readers.shutdown();
        }
    }

    private static long timeRead(JdbcTemplate jdbc, long key) {
        long start = System.nanoTime();
        jdbc.queryForList("select balance from account where id = ?", key % Accounts.ROWS);
        return System.nanoTime() - start;
    }

    private Trial run(Contender contender, int threads, LongSupplier key, Duration duration)
            throws InterruptedException {
        long before = total();
        Trial trial = new Load(threads, thread -> {
                    LongConsumer call = Objects.requireNonNull(
                            branches.get(thread % branches.size()).calls().get(contender));
                    return () -> call.accept(key.getAsLong());
                })
                .run(duration);
        System.out.println(database.label + ", " + access + ", " + threads + " threads, " + contender + ": " + trial);
        if (total() - before < trial.succeeded() || (contender.isStarter() && trial.failed() > 0)) {
            throw new IllegalStateException(contender + " has lost an update or failed a call: " + trial);
        }
        return trial;
    }

    private long total() {
        return Objects.requireNonNull(
                branches.get(0).jdbc().queryForObject("select sum(balance) from account", Long.class));
    }

    @Override
    public void close() {
        instances.close();
    }
}
