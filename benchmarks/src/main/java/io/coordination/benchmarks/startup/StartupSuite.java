package io.coordination.benchmarks.startup;

import io.coordination.benchmarks.jobs.CallCounter;
import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.benchmarks.stores.Servers;
import io.coordination.benchmarks.stores.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Measures what an application with one lock and one job pays at its start and while it is idle. */
public final class StartupSuite {

    private static final int IDLE_INSTANCES = 3;
    private static final Duration SETTLING = Duration.ofSeconds(35);
    private static final Duration IDLE_TIME = Duration.ofMinutes(1);

    private final Servers servers;
    private final Map<Setup, List<StartupResult>> starts = new EnumMap<>(Setup.class);

    private StartupSuite(Servers servers) {
        this.servers = servers;
    }

    public static ResultPage measure(int rounds) throws IOException, InterruptedException {
        ResultPage page = new ResultPage("One lock and one job");
        page.addParagraph(
                "An application with `spring-boot-starter-jdbc`, one locked method and one job, on PostgreSQL with 2 ms of delay."
                        + " It has no web server and no Actuator. Each start is in a new JVM, and ends with the application's first statement."
                        + " The setups take turns for " + rounds + " rounds, after one that creates the tables.");
        try (Servers servers = new Servers()) {
            StartupSuite suite = new StartupSuite(servers);
            suite.measureStarts(rounds, page);
            suite.measureIdleInstances(page);
        }
        return page;
    }

    private void measureStarts(int rounds, ResultPage page) throws IOException, InterruptedException {
        for (int round = 0; round <= rounds; round++) {
            for (Setup setup : Setup.values()) {
                Process application =
                        setup.start(servers.properties(Store.POSTGRESQL, Servers.DEFAULT_DELAY, databaseOf(setup)));
                starts.computeIfAbsent(setup, key -> new ArrayList<>()).add(StartupResult.read(application));
                application.waitFor();
            }
        }
        page.addTable(
                "The start",
                List.of("", "time, ms", "processor time, ms", "classes added", "bean definitions added"),
                Stream.of(Setup.values())
                        .map(setup -> List.of(
                                setup.label,
                                Spread.of(values(setup, StartupResult::millis)).format(),
                                Spread.of(values(setup, StartupResult::cpuMillis))
                                        .format(),
                                Spread.formatNumber(
                                        added(setup, StartupResult::classes).median()),
                                Spread.formatNumber(
                                        added(setup, StartupResult::definitions).median())))
                        .toList());
        new RatioTable()
                .add(
                        "processor time against ShedLock",
                        Spread.ofPairs(
                                values(Setup.STARTER, StartupResult::cpuMillis),
                                values(Setup.SHEDLOCK, StartupResult::cpuMillis),
                                (starter, shedLock) -> starter / shedLock))
                .addTo(page);
    }

    private Spread added(Setup setup, Function<StartupResult, Double> value) {
        return Spread.ofPairs(values(setup, value), values(Setup.BARE, value), (all, bare) -> all - bare);
    }

    private List<Double> values(Setup setup, Function<StartupResult, Double> value) {
        return starts.getOrDefault(setup, List.of()).stream().skip(1).map(value).toList();
    }

    private static String databaseOf(Setup setup) {
        return setup.name().toLowerCase(Locale.ROOT);
    }

    /** All setups are idle at the same time, each on its own database. */
    private void measureIdleInstances(ResultPage page) throws IOException, InterruptedException {
        Map<Setup, CallCounter> counters = new EnumMap<>(Setup.class);
        List<Process> instances = new ArrayList<>();
        try {
            for (Setup setup : Setup.values()) {
                CallCounter counter = new CallCounter(Store.POSTGRESQL);
                counters.put(setup, counter);
                List<String> database =
                        servers.properties(Store.POSTGRESQL, Servers.DEFAULT_DELAY, databaseOf(setup), counter);
                for (int i = 0; i < IDLE_INSTANCES; i++) {
                    Process instance = setup.start(
                            database,
                            StartupResult.STAY + "=true",
                            "spring.datasource.hikari.maximum-pool-size=2",
                            "spring.datasource.hikari.keepalive-time=0",
                            "spring.datasource.hikari.minimum-idle=2");
                    instances.add(instance);
                    StartupResult.read(instance);
                }
            }
            Thread.sleep(SETTLING.toMillis());
            Map<Setup, Long> before = new EnumMap<>(Setup.class);
            counters.forEach(
                    (setup, counter) -> before.put(setup, counter.total().statements()));
            Thread.sleep(IDLE_TIME.toMillis());
            JdbcTemplate server = connect("observer");
            List<List<String>> rows = new ArrayList<>();
            for (Map.Entry<Setup, CallCounter> entry : counters.entrySet()) {
                Setup setup = entry.getKey();
                rows.add(List.of(
                        setup.label,
                        Long.toString(entry.getValue().total().statements() - before.getOrDefault(setup, 0L)),
                        count(
                                server,
                                "count(*) - " + 2 * IDLE_INSTANCES
                                        + " from pg_stat_activity where backend_type = 'client backend' and datname = '"
                                        + databaseOf(setup) + "'"),
                        count(connect(databaseOf(setup)), "count(*) from pg_tables where schemaname = 'public'")));
            }
            page.addTable(
                    "Three idle instances",
                    List.of("", "statements a minute", "connections beside the pools", "tables"),
                    rows);
            page.addParagraph("Each instance has called the locked method once. The minute begins "
                    + SETTLING.toSeconds() + " s after the last start, and the job is not due in it.");
        } finally {
            instances.forEach(Process::destroyForcibly);
        }
    }

    private JdbcTemplate connect(String database) throws IOException {
        String url = servers.properties(Store.POSTGRESQL, Duration.ZERO, database).stream()
                .filter(property -> property.startsWith("spring.datasource.url="))
                .findAny()
                .orElseThrow();
        return new JdbcTemplate(new DriverManagerDataSource(url.substring(url.indexOf('=') + 1) + "?user=postgres"));
    }

    private static String count(JdbcTemplate jdbc, String query) {
        return String.valueOf(jdbc.queryForObject("select " + query, Long.class));
    }
}
