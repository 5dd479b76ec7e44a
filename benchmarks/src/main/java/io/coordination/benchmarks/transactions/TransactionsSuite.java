package io.coordination.benchmarks.transactions;

import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.benchmarks.loopback.Redis;
import io.coordination.benchmarks.report.EnumVariables;
import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import io.coordination.benchmarks.stores.Trial;
import io.coordination.benchmarks.stores.Trials;
import io.coordination.benchmarks.transactions.Bank.Access;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Measures a locked transaction. The environment variables {@code DATABASES} and {@code ACCESS} limit the run, and {@code MYSQLD} names MySQL's program. */
public final class TransactionsSuite {

    private static final int MANY_THREADS = 100;
    private static final int HOT_THREADS = 32;
    private static final int FLEET_SIZE = 10;
    private static final int FLEET_THREADS = 40;
    private static final int FIRST_WARM_UP_TURNS = 20;
    private static final int LATER_WARM_UP_TURNS = 6;

    private record HotResults(Map<Contender, Trials> deposits, Map<Contender, List<Double>> reads) {}

    private final int rounds;
    private final Duration iteration;
    private final Map<String, String> environment;
    private final ResultPage page = new ResultPage("A locked transaction");
    private final RatioTable ratios = new RatioTable();
    private boolean isWarm;

    public TransactionsSuite(int rounds, Duration iteration, Map<String, String> environment) {
        this.rounds = rounds;
        this.iteration = iteration;
        this.environment = environment;
    }

    public static boolean isComplete(Map<String, String> environment) {
        return !environment.containsKey("DATABASES") && !environment.containsKey("ACCESS");
    }

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        page.addList(List.of(
                "Each call reads and updates one row in a transaction. The run fails if an update is lost, or a call of the starter fails.",
                "Each instance has the README's setup, with a pool of 10 connections. Only the starter's lock is a fenced lease. With `fenced = false`, it promises what Redisson does.",
                "A relay delays each response of a database or Redis by " + Servers.DEFAULT_DELAY.toMillis()
                        + " ms. The databases flush each commit. Redis keeps nothing on disk.",
                "Instances, relay and servers share the machine, so " + MANY_THREADS
                        + " threads also measure processor time. The subjects take turns in each round.",
                "The hot key has " + HOT_THREADS
                        + " callers in two instances, while another row is read every 10 ms. All other calls use new keys, in one instance.",
                "With " + FLEET_SIZE + " instances, the hot key has " + FLEET_THREADS
                        + " callers. A time covers the whole call, most of which is its wait."));
        for (Database database : EnumVariables.parse(environment, "DATABASES", Database.class)) {
            try (Servers servers = new Servers();
                    Redis redis = new Redis();
                    MySqlServer mySql = database == Database.MYSQL
                            ? new MySqlServer(environment.getOrDefault("MYSQLD", "mysqld"))
                            : null) {
                String redisAddress = Loopback.host() + ":" + servers.delayed(redis.port());
                for (Access access : EnumVariables.parse(environment, "ACCESS", Access.class)) {
                    String name = access.name().toLowerCase(Locale.ROOT);
                    List<String> connection = mySql == null
                            ? servers.properties(Store.valueOf(database.name()), Servers.DEFAULT_DELAY, name)
                            : Store.jdbcProperties(MySqlServer.url(servers.delayed(mySql.port), name), "root");
                    try (Bank bank = new Bank(database, access, connection, redisAddress)) {
                        measure(bank, database.label + ", " + access);
                        if (access == Access.JDBC) {
                            measureFleet(bank, database);
                        }
                    }
                }
            }
        }
        ratios.addTo(page);
        return page;
    }

    private void warmUp(Bank bank) throws Exception {
        for (int turn = 0; turn < (isWarm ? LATER_WARM_UP_TURNS : FIRST_WARM_UP_TURNS); turn++) {
            for (Contender contender : bank.contenders()) {
                // These two have far more code to compile
                int iterations = contender == Contender.STARTER || contender == Contender.REDISSON ? 12 : 1;
                Trial unused = bank.runNewKeys(
                        contender, 30, iteration.multipliedBy(iterations).dividedBy(4));
            }
        }
        isWarm = true;
    }

    private void measure(Bank bank, String title) throws Exception {
        warmUp(bank);
        Map<Contender, Trials> many = measureNewKeys(bank, MANY_THREADS, iteration.multipliedBy(2));
        Map<Contender, Trials> one = measureNewKeys(bank, 1, iteration.dividedBy(2));
        bank.growTo(2);
        HotResults hot = measureHotKey(bank, HOT_THREADS, iteration);
        page.addTable(
                title,
                List.of(
                        "",
                        "one thread, ms",
                        MANY_THREADS + " threads, calls per second",
                        "hot key, calls per second",
                        "reads beside it, 99th percentile, ms"),
                bank.contenders().stream()
                        .map(contender -> List.of(
                                contender.label,
                                format(one.get(contender), Trial::medianMillis),
                                format(many.get(contender), Trial::perSecond),
                                format(hot.deposits().get(contender), Trial::perSecond),
                                Optional.ofNullable(hot.reads().get(contender))
                                        .map(reads -> Spread.of(reads).format())
                                        .orElse("")))
                        .toList());

        ratios.add(
                        title + ", hot key: ratio to Redisson",
                        Trials.ratio(hot.deposits(), Contender.STARTER, Contender.REDISSON))
                .add(
                        title + ", " + MANY_THREADS + " threads: ratio to no lock",
                        Trials.ratio(many, Contender.STARTER, Contender.NO_LOCK))
                .add(
                        title + ", one thread: ratio to Redisson's time",
                        Trials.ratio(one, Contender.REDISSON, Contender.STARTER));
        for (Contender variant : List.of(Contender.UNFENCED, Contender.WITHOUT_DETECTION)) {
            if (bank.contenders().contains(variant)) {
                ratios.add(
                        title + ", hot key, " + variant.label + ": ratio to Redisson",
                        Trials.ratio(hot.deposits(), variant, Contender.REDISSON));
            }
        }
    }

    private void measureFleet(Bank bank, Database database) throws InterruptedException {
        bank.growTo(FLEET_SIZE);
        List<List<String>> rows = new ArrayList<>();
        measureHotKey(bank, FLEET_THREADS, iteration.multipliedBy(3))
                .deposits()
                .forEach((contender, trials) -> rows.add(trials.leadingCells(contender.label)));
        page.addTable(
                database.label + ", " + FLEET_SIZE + " instances",
                List.of("", "calls per second", "median, ms", "99th percentile, ms"),
                rows);
    }

    private Map<Contender, Trials> measureNewKeys(Bank bank, int threads, Duration duration)
            throws InterruptedException {
        Map<Contender, Trials> results = new EnumMap<>(Contender.class);
        for (int round = 0; round < rounds; round++) {
            for (Contender contender : bank.contenders()) {
                results.computeIfAbsent(contender, key -> new Trials())
                        .add(bank.runNewKeys(contender, threads, duration));
            }
        }
        return results;
    }

    private HotResults measureHotKey(Bank bank, int threads, Duration duration) throws InterruptedException {
        HotResults results = new HotResults(new EnumMap<>(Contender.class), new EnumMap<>(Contender.class));
        Set<Contender> locks = EnumSet.copyOf(bank.contenders());
        locks.remove(Contender.NO_LOCK);
        for (Contender contender : locks) {
            // New instances must open their connections first
            Bank.HotTrial unused = bank.runHotKey(contender, threads, iteration.dividedBy(4));
        }
        for (int round = 0; round < rounds; round++) {
            for (Contender contender : locks) {
                Bank.HotTrial trial = bank.runHotKey(contender, threads, duration);
                results.deposits()
                        .computeIfAbsent(contender, key -> new Trials())
                        .add(trial.deposits());
                results.reads()
                        .computeIfAbsent(contender, key -> new ArrayList<>())
                        .add(trial.readP99Millis());
            }
        }
        return results;
    }

    private static String format(@Nullable Trials trials, ToDoubleFunction<Trial> value) {
        return trials == null
                ? "loses updates"
                : Spread.of(trials.values(value)).format();
    }
}
