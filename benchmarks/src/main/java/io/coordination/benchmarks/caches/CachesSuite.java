package io.coordination.benchmarks.caches;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.loopback.ChildProcess;
import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.benchmarks.stores.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** The cost of a hit, the age of stale entries, and loads of missing keys. */
public final class CachesSuite {

    private static final int KEYS = 10;
    private static final int TRIALS_PER_ROUND = 20;
    private static final int WARM_UP_TRIALS = 20;
    private static final int SLICES = 200;
    private static final long GIVE_UP_NANOS = TimeUnit.SECONDS.toNanos(20);

    private interface Caller {
        void run(int number) throws Exception;
    }

    private final int rounds;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ResultPage page = new ResultPage("Caches");
    private final RatioTable ratios = new RatioTable();

    public CachesSuite(int rounds) {
        this.rounds = rounds;
    }

    public ResultPage run() throws Exception {
        page.addParagraph(
                "`scripts/benchmark caches`. There are three instances, which share one JVM unless noted. The store and the links have a round trip of 2 ms, and PostgreSQL flushes each commit. All calls go through Spring's annotations.");
        try {
            measureHits();
            measureStaleEntries();
            measureMissingKeys();
        } finally {
            threads.shutdown();
        }
        ratios.addTo(page);
        return page;
    }

    private void measureHits() throws Exception {
        List<Double> plain = new ArrayList<>();
        List<Double> coordinated = new ArrayList<>();
        try (Shops others = new Shops(2, Store.REDIS, Shops.WithCaffeine.class, Shops.COORDINATED);
                Shops none = new Shops(0, Store.REDIS, Shops.WithCaffeine.class)) {
            for (int round = 0; round < rounds; round++) {
                try (ChildProcess without =
                                new ChildProcess(List.of(), HitProcess.class, none.argumentsOfNewInstance());
                        ChildProcess with =
                                new ChildProcess(List.of(), HitProcess.class, others.argumentsOfNewInstance())) {
                    takeTurns(without, with);
                    double[] nanos = takeTurns(without, with);
                    plain.add(nanos[0]);
                    coordinated.add(nanos[1]);
                    System.out.printf(
                            "Hits, round %d: %.0f ns undecorated, %.0f ns coordinated%n",
                            round + 1, nanos[0], nanos[1]);
                }
            }
        }
        page.addTable(
                "A hit on Caffeine",
                List.of("", "ns"),
                List.of(
                        List.of("undecorated", Spread.of(plain).format()),
                        List.of("**coordinated**", Spread.of(coordinated).format())));
        page.addParagraph(
                "One thread reads 1,024 keys, without a key expression. In each round, two new processes take turns with 200 slices of 50,000 hits, after as many to warm up. Short turns cancel out changes in the speed of shared cores.");
        ratios.add(
                "hits, as a share of the undecorated rate",
                Spread.ofPairs(plain, coordinated, (theirs, ours) -> theirs / ours));
    }

    private static double[] takeTurns(ChildProcess first, ChildProcess second) throws Exception {
        double[] nanos = new double[2];
        for (int slice = 0; slice < SLICES; slice++) {
            nanos[0] += HitProcess.measure(first) / SLICES;
            nanos[1] += HitProcess.measure(second) / SLICES;
        }
        return nanos;
    }

    private void measureStaleEntries() throws Exception {
        List<List<String>> rows = new ArrayList<>();
        for (boolean isDirect : List.of(true, false)) {
            try (Shops shops = withPrices(3, "coordination.peers.direct=" + isDirect)) {
                List<Double> millis = new ArrayList<>();
                for (int i = 0; i < WARM_UP_TRIALS + rounds * TRIALS_PER_ROUND; i++) {
                    millis.add(readAndWrite(shops));
                }
                addStaleTime(
                        rows,
                        isDirect ? "after the last commit" : "after the last commit, with links through the store",
                        millis.subList(WARM_UP_TRIALS, millis.size()));
            }
        }
        List<Double> afterKill = new ArrayList<>();
        for (int i = 0; i < rounds; i++) {
            afterKill.add(killWriter());
        }
        addStaleTime(rows, "after a kill between commit and eviction", afterKill);
        page.addTable("Stale entries in Caffeine", List.of("", "trials", "ms until the last one is gone"), rows);
        page.addParagraph(
                "In a trial, 200 threads on pools of ten connections make 20 calls each on ten rows, and every tenth call is a write. The time includes the wait for all threads to end, so it is an upper bound. The killed instance is a process of its own.");
    }

    private static void addStaleTime(List<List<String>> rows, String label, List<Double> millis) {
        rows.add(List.of(label, String.valueOf(millis.size()), Spread.of(millis).format()));
    }

    private static Shops withPrices(int instances, String setting) throws IOException {
        Shops shops = new Shops(instances, Store.POSTGRESQL, Shops.WithCaffeine.class, Shops.COORDINATED, setting);
        shops.instances
                .get(0)
                .getBean(JdbcTemplate.class)
                .execute("create table price as select generate_series(0, " + KEYS + " - 1) as id, 0 as cents");
        return shops;
    }

    private double readAndWrite(Shops shops) throws Exception {
        AtomicLong lastCommit = new AtomicLong(System.nanoTime());
        AtomicIntegerArray expected = new AtomicIntegerArray(
                IntStream.range(0, KEYS).map(shops.prices(0)::stored).toArray());
        callTogether(200, caller -> {
            for (int call = caller; call < caller + 20; call++) {
                int id = ThreadLocalRandom.current().nextInt(KEYS);
                if (call % 10 == 0) {
                    shops.prices(caller).raise(id, () -> lastCommit.accumulateAndGet(System.nanoTime(), Math::max));
                    expected.incrementAndGet(id);
                } else {
                    shops.prices(caller).find(id);
                }
            }
        });
        return millisUntilCurrent(shops, expected::get, lastCommit.get());
    }

    private static double killWriter() throws Exception {
        try (Shops shops = withPrices(2, "coordination.peers.direct=true");
                ChildProcess writer = new ChildProcess(List.of(), DyingWriter.class, shops.argumentsOfNewInstance())) {
            shops.prices(0).find(0);
            shops.prices(1).find(0);
            writer.sendLine();
            Await.until(() -> writer.lastPrintedAt("COMMITTED") > 0, "the writer has committed");
            long killedAt = System.nanoTime();
            writer.kill();
            return millisUntilCurrent(shops, id -> 1, killedAt);
        }
    }

    private static double millisUntilCurrent(Shops shops, IntUnaryOperator expected, long since)
            throws InterruptedException {
        for (ConfigurableApplicationContext instance : shops.instances) {
            Cache cache =
                    Objects.requireNonNull(instance.getBean(CacheManager.class).getCache("prices"));
            while (IntStream.range(0, KEYS)
                    .anyMatch(id ->
                            cache.get(id, Object.class) instanceof Integer cents && cents != expected.applyAsInt(id))) {
                if (System.nanoTime() - since > GIVE_UP_NANOS) {
                    throw new IllegalStateException("A stale entry has stayed for 20 s.");
                }
                TimeUnit.MILLISECONDS.sleep(1);
            }
        }
        return (System.nanoTime() - since) / 1e6;
    }

    private record Contender(
            String label, Shops shops, List<Double> loads, List<Double> millis, List<Double> evictions) {
        Contender(String label, Shops shops) {
            this(label, shops, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }

        List<String> row() {
            return List.of(
                    label,
                    Spread.of(loads).format(),
                    Spread.of(millis).format(),
                    Spread.of(evictions).format());
        }
    }

    private void measureMissingKeys() throws Exception {
        try (Shops plain = new Shops(3, Store.REDIS, Shops.WithRedis.class);
                Shops withRedisson = new Shops(3, Store.REDIS, Shops.WithRedisson.class);
                Shops coordinated = new Shops(3, Store.REDIS, Shops.WithRedis.class, Shops.COORDINATED)) {
            Contender redisson = new Contender("Redisson", withRedisson);
            Contender own = new Contender("**`RedisCache`, coordinated**", coordinated);
            List<Contender> all = List.of(new Contender("`RedisCache`", plain), redisson, own);
            for (int trial = -10; trial < 3 * rounds; trial++) {
                for (Contender contender : all) {
                    requestMissingKeys(trial < 0 ? new Contender("warm-up", contender.shops) : contender, trial);
                }
            }
            page.addTable(
                    "150 threads, ten missing keys in Redis, a load of 500 ms, `sync = true`",
                    List.of("", "loads", "ms until all have their value", "ms for one `Cache.evict`"),
                    all.stream().map(Contender::row).toList());
            page.addParagraph("The undecorated `RedisCache` returns from an eviction before Redis has answered.");

            ratios.add(
                    "the time to load missing keys, as a share of Redisson's",
                    Spread.ofPairs(own.millis, redisson.millis, (ours, theirs) -> ours / theirs));
        }
    }

    private void requestMissingKeys(Contender contender, int trial) throws Exception {
        AtomicInteger loads = new AtomicInteger();
        long start = System.nanoTime();
        callTogether(
                150,
                caller -> contender.shops.prices(caller).quote(trial + "-" + caller % KEYS, () -> {
                    loads.incrementAndGet();
                    TimeUnit.MILLISECONDS.sleep(500);
                    return "quote";
                }));
        contender.millis.add((System.nanoTime() - start) / 1e6);
        contender.loads.add(loads.doubleValue());
        Cache cache = Objects.requireNonNull(
                contender.shops.instances.get(0).getBean(CacheManager.class).getCache("prices"));
        start = System.nanoTime();
        IntStream.range(0, KEYS).forEach(key -> cache.evict(trial + "-" + key));
        contender.evictions.add((System.nanoTime() - start) / 1e6 / KEYS);
    }

    private void callTogether(int count, Caller caller) throws Exception {
        CyclicBarrier start = new CyclicBarrier(count);
        List<Callable<Integer>> calls = IntStream.range(0, count)
                .<Callable<Integer>>mapToObj(number -> () -> {
                    start.await();
                    caller.run(number);
                    return number;
                })
                .toList();
        for (Future<Integer> call : threads.invokeAll(calls)) {
            call.get();
        }
    }
}
