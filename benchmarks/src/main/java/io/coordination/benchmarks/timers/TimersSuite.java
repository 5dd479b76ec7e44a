package io.coordination.benchmarks.timers;

import com.github.kagkarlsson.scheduler.Scheduler;
import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.report.Heap;
import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.benchmarks.report.WarmUp;
import io.coordination.benchmarks.stores.Instance;
import io.coordination.benchmarks.stores.Instances;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Measures how fast timers are set and drained, and how late they begin, beside db-scheduler. */
public final class TimersSuite {

    private static final String STARTER = "**timers**";
    private static final String DB_SCHEDULER = "db-scheduler";
    private static final int PENDING = 1_000_000;
    private static final int BACKLOG = 20_000;
    private static final int SETS_PER_TRIAL = 4_000;
    private static final int DUE_PER_TRIAL = 2_000;
    private static final int HEAP_SAMPLES = 10;

    private final int rounds;
    private final ResultPage page = new ResultPage("Timers");
    private final RatioTable ratios = new RatioTable();
    private final AtomicLong ids = new AtomicLong();

    private record Drain(double perSecond, double firstMegabytes, double peakMegabytes) {}

    public TimersSuite(int rounds) {
        this.rounds = rounds;
    }

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        page.addList(List.of(
                "PostgreSQL is the same as in [stores](stores.md): each response takes "
                        + Servers.DEFAULT_DELAY.toMillis() + " ms, and each commit is flushed.",
                "Each library has one instance with its own database, and " + TimerLibrary.THREADS
                        + " threads each to set and to handle timers."
                        + " The handler inserts a row. The run fails unless each timer has exactly one.",
                "db-scheduler " + Machine.version(Scheduler.class)
                        + " is set up as in [listeners](listeners.md), and polls every "
                        + TimerLibrary.Tasks.POLLING_INTERVAL.toMillis() + " ms instead of its default of 10 s."));
        try (Servers servers = new Servers()) {
            measureDrains(servers);
            try (Instances instances = new Instances()) {
                Instance starter = start(servers, instances, TimerLibrary.Starter.class, "pending");
                Instance tasks = start(servers, instances, TimerLibrary.Tasks.class, "pending");
                fill(starter);
                fill(tasks);
                measureSetting(starter, tasks);
                measureLateness(starter, tasks);
            }
        }
        ratios.addTo(page);
        return page;
    }

    private static Instance start(Servers servers, Instances instances, Class<?> library, String trial)
            throws IOException {
        String database = library.getSimpleName().toLowerCase(Locale.ROOT) + "_" + trial;
        List<String> properties =
                new ArrayList<>(servers.properties(Store.POSTGRESQL, Servers.DEFAULT_DELAY, database));
        properties.add("spring.datasource.hikari.maximum-pool-size=" + 3 * TimerLibrary.THREADS);
        if (library == TimerLibrary.Tasks.class) {
            properties.removeIf(property -> property.startsWith("coordination."));
            properties.add("coordination.store=local");
        }
        return instances.start(properties, Expiries.class, library);
    }

    private Expiry dueTomorrow() {
        return new Expiry(
                ids.incrementAndGet(),
                System.currentTimeMillis() + Duration.ofDays(1).toMillis());
    }

    private void fill(Instance instance) {
        TimerLibrary library = instance.bean(TimerLibrary.class);
        library.set(dueTomorrow());
        JdbcTemplate jdbc = instance.bean(JdbcTemplate.class);
        jdbc.update(library.copySql(), PENDING);
        jdbc.execute("vacuum analyze");
        jdbc.execute("checkpoint");
    }

    /** Returns transactions per second. */
    private static double runTransactions(Instance instance, int count, IntConsumer work) {
        TransactionTemplate transaction = instance.bean(TransactionTemplate.class);
        ExecutorService executor = Executors.newFixedThreadPool(TimerLibrary.THREADS);
        try {
            long start = System.nanoTime();
            IntStream.range(0, count)
                    .mapToObj(number -> CompletableFuture.runAsync(
                            () -> transaction.executeWithoutResult(status -> work.accept(number)), executor))
                    .toList()
                    .forEach(CompletableFuture::join);
            return count * 1e9 / (System.nanoTime() - start);
        } finally {
            executor.shutdown();
        }
    }

    private void measureSetting(Instance starter, Instance tasks) throws Exception {
        TimerLibrary timers = starter.bean(TimerLibrary.class);
        TimerLibrary.Tasks scheduler = tasks.bean(TimerLibrary.Tasks.class);
        List<String> labels = List.of(
                "**`publishAt`**", "db-scheduler, `scheduleIfNotExists`", "db-scheduler, `scheduleBatch` of one task");
        Supplier<List<Double>> trial = () -> List.of(
                runTransactions(starter, SETS_PER_TRIAL, number -> timers.set(dueTomorrow())),
                runTransactions(tasks, SETS_PER_TRIAL, number -> scheduler.set(dueTomorrow())),
                runTransactions(tasks, SETS_PER_TRIAL, number -> scheduler.insert(dueTomorrow())));
        WarmUp.untilCompiled(number -> System.out.println(trial.get()));
        List<List<Double>> rates = Stream.generate(trial).limit(rounds).toList();
        List<List<String>> rows = new ArrayList<>();
        for (String label : labels) {
            int index = labels.indexOf(label);
            rows.add(List.of(label, spread(rates, round -> round.get(index)).format()));
            if (index > 0) {
                ratios.add("Setting, ratio to " + label, spread(rates, round -> round.get(0) / round.get(index)));
            }
        }
        page.addTable("Setting a timer in a transaction", List.of("", "transactions per second"), rows);
        page.addParagraph(
                "A million timers are pending. `scheduleBatch` is a plain insert, which fails the transaction if the id exists.");
    }

    private void measureLateness(Instance starter, Instance tasks) throws InterruptedException {
        List<List<Long>> ofStarter = new ArrayList<>();
        List<List<Long>> ofTasks = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            ofStarter.add(recordLateness(starter));
            ofTasks.add(recordLateness(tasks));
        }
        page.addTable(
                "From the due time to the start of the handler",
                List.of("", "early", "median, ms", "99 %, ms", "maximum, ms"),
                List.of(latenessRow(STARTER, starter, ofStarter), latenessRow(DB_SCHEDULER, tasks, ofTasks)));
        page.addParagraph("A million timers are pending, which SQL has copied from one. In each round, "
                + Spread.formatNumber(DUE_PER_TRIAL) + " more are set, of which 100 are due each second.");
    }

    /** Returns the sorted nanoseconds. */
    private List<Long> recordLateness(Instance instance) throws InterruptedException {
        TimerLibrary library = instance.bean(TimerLibrary.class);
        Expiries expiries = instance.bean(Expiries.class);
        Queue<Long> lateness = new ConcurrentLinkedQueue<>();
        expiries.latenessNanos = lateness;
        long total = expiries.calls.get() + DUE_PER_TRIAL;
        long firstDueAt = System.currentTimeMillis() + 3_000;
        double unused = runTransactions(
                instance,
                DUE_PER_TRIAL,
                number -> library.set(new Expiry(ids.incrementAndGet(), firstDueAt + 10L * number)));
        Await.until(() -> expiries.calls.get() >= total, "all timers have fired");
        expiries.requireHandledOnce(total);
        return lateness.stream().sorted().toList();
    }

    private static List<String> latenessRow(String label, Instance instance, List<List<Long>> trials) {
        return List.of(
                label,
                instance.bean(Expiries.class).early.toString(),
                quantileMillis(trials, 0.5).format(),
                quantileMillis(trials, 0.99).format(),
                quantileMillis(trials, 1).format());
    }

    private static Spread quantileMillis(List<List<Long>> trials, double quantile) {
        return spread(trials, sorted -> sorted.get((int) Math.ceil(quantile * sorted.size()) - 1) / 1e6);
    }

    private static <T> Spread spread(List<T> trials, Function<T, Double> value) {
        return Spread.of(trials.stream().map(value).toList());
    }

    private void measureDrains(Servers servers) throws IOException, InterruptedException {
        // The warm-up keeps the compiler from slowing only the first library
        drain(servers, TimerLibrary.Starter.class, "warm_up");
        drain(servers, TimerLibrary.Tasks.class, "warm_up");
        List<Drain> starter = new ArrayList<>();
        List<Drain> tasks = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            starter.add(drain(servers, TimerLibrary.Starter.class, "due" + round));
            tasks.add(drain(servers, TimerLibrary.Tasks.class, "due" + round));
        }
        page.addTable(
                Spread.formatNumber(BACKLOG) + " timers that are due at once",
                List.of("", "handled per second", "heap before, MB", "peak heap, MB"),
                List.of(drainRow(STARTER, starter), drainRow(DB_SCHEDULER, tasks)));
        page.addParagraph(
                "One update makes all timers due. The heap of the whole JVM is read after a garbage collection, "
                        + HEAP_SAMPLES
                        + " times during the drain. One more round comes first, to warm up.");
        ratios.add(
                "Draining, ratio to db-scheduler",
                spread(
                        IntStream.range(0, rounds).boxed().toList(),
                        round -> starter.get(round).perSecond()
                                / tasks.get(round).perSecond()));
    }

    private static List<String> drainRow(String label, List<Drain> drains) {
        return List.of(
                label,
                spread(drains, Drain::perSecond).format(),
                spread(drains, Drain::firstMegabytes).format(),
                spread(drains, Drain::peakMegabytes).format());
    }

    private Drain drain(Servers servers, Class<?> type, String trial) throws IOException, InterruptedException {
        try (Instances instances = new Instances()) {
            Instance instance = start(servers, instances, type, trial);
            TimerLibrary library = instance.bean(TimerLibrary.class);
            Expiries expiries = instance.bean(Expiries.class);
            double unused = runTransactions(
                    instance,
                    BACKLOG / 100,
                    number -> Stream.generate(this::dueTomorrow).limit(100).forEach(library::set));
            long before = Heap.usedBytes();
            long peak = before;
            instance.bean(JdbcTemplate.class).update(library.makeDueSql());
            long start = System.nanoTime();
            for (int sample = 0; sample < HEAP_SAMPLES; sample++) {
                long calls = 1_000 + (long) sample * BACKLOG / HEAP_SAMPLES;
                Await.until(() -> expiries.calls.get() >= calls, calls + " timers have fired");
                peak = Math.max(peak, Heap.usedBytes());
            }
            Await.until(() -> expiries.calls.get() >= BACKLOG, "all timers have fired");
            Drain drain = new Drain(BACKLOG * 1e9 / (System.nanoTime() - start), before / 1e6, peak / 1e6);
            System.out.println(type.getSimpleName() + ": " + drain);
            expiries.requireHandledOnce(BACKLOG);
            return drain;
        }
    }
}
