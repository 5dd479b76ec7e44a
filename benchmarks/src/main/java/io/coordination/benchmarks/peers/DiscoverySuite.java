package io.coordination.benchmarks.peers;

import io.coordination.ProcessId;
import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.loopback.LogSilencer;
import io.coordination.benchmarks.loopback.Loopback;
import io.coordination.benchmarks.loopback.Redis;
import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.Latencies;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.channel.MemberState;
import io.coordination.jdbc.LockTable;
import io.coordination.stomp.StompTransport;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Measures how instances discover each other, and how fast they exchange messages through the store. */
public final class DiscoverySuite {
    private static final int FLEET_SIZE = 50;
    private static final int MESSAGES_PER_SECOND = 1_000;
    private static final int BURST_MESSAGES = 20_000;

    private final GoalTable goals = new GoalTable();
    private final List<List<String>> limits = new ArrayList<>();
    private final List<DiscoveredInstance> instances = new ArrayList<>();
    private final int largestFleet;
    private int startedCount;

    /** @param environment may name the size of a further fleet in {@code FLEET} */
    public DiscoverySuite(Map<String, String> environment) {
        largestFleet = Integer.parseInt(environment.getOrDefault("FLEET", "0"));
    }

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        ResultPage page = new ResultPage("Identical copies");
        page.addParagraph("All instances run in one JVM, without Spring, each with its own connections to a"
                + " server on this machine. Each figure comes from one trial, except that the 50"
                + " instances start three times; the first time, their code is not yet compiled."
                + " A start is aborted after " + Fleet.timeout(FLEET_SIZE).toSeconds() + " s."
                + " The TLS handshakes of all pairs share the cores of this machine. Their own time is measured in memory,"
                + " on 400 of them. Messages are 100 bytes long.");
        try (Database postgres = Database.startPostgres()) {
            new ResourceDatabasePopulator(new ClassPathResource(LockTable.SCRIPT)).execute(postgres.createPool());
            measure("PostgreSQL", self -> DiscoveredInstance.StoreAccess.of(postgres, self));
        }
        try (Redis redis = new Redis()) {
            measure("Redis", self -> DiscoveredInstance.StoreAccess.of(redis));
            if (largestFleet > 0) {
                measureFleet("Redis: ", largestFleet, 1, self -> DiscoveredInstance.StoreAccess.of(redis));
            }
        }
        page.addTable("Starting together", List.of("", "seconds until all are linked", "the handshakes alone"), limits);
        goals.addTo(page);
        return page;
    }

    private void measure(String store, Function<ProcessId, DiscoveredInstance.StoreAccess> accessFactory)
            throws InterruptedException, GeneralSecurityException {

        measureThreeInstances(
                store + ", direct links: ", () -> addInstance(accessFactory, Loopback.createTransport(0)));
        measureThreeInstances(store + ", through the store: ", () -> addInstance(accessFactory, null));
        measureFleet(store + ": ", FLEET_SIZE, 3, accessFactory);
    }

    private DiscoveredInstance addInstance(
            Function<ProcessId, DiscoveredInstance.StoreAccess> accessFactory,
            @Nullable StompTransport directTransport) {
        ProcessId self = nextProcess();
        DiscoveredInstance instance = new DiscoveredInstance(self, accessFactory.apply(self), directTransport);
        instances.add(instance);
        return instance;
    }

    private void measureThreeInstances(String prefix, Supplier<DiscoveredInstance> factory)
            throws InterruptedException {
        factory.get().start();
        factory.get().start();
        TimeUnit.SECONDS.sleep(3);
        DiscoveredInstance last = factory.get();
        goals.addUpperBound(
                prefix + "seconds from the start of a third instance until all have received its message",
                2,
                singleValue(measureSeconds(
                        () -> {
                            last.start();
                            last.publish();
                        },
                        instance -> instance.receivedCount.sum() == 1)));
        goals.addLowerBound(
                prefix + "messages per second from one instance to all",
                MESSAGES_PER_SECOND,
                singleValue(BURST_MESSAGES
                        / measureSeconds(
                                () -> IntStream.range(0, BURST_MESSAGES).forEach(i -> last.publish()),
                                instance -> instance.receivedCount.sum() == 1 + BURST_MESSAGES)));
        instances.forEach(instance -> instance.latencies = new Latencies());
        measureSeconds(
                () -> publishAtFixedRate(last),
                instance -> instance.receivedCount.sum() == 1 + BURST_MESSAGES + 2 * MESSAGES_PER_SECOND);
        instances.remove(last);
        goals.addUpperBound(
                prefix + "median latency at 1,000 messages per second, ms",
                50,
                singleValue(Latencies.quantileMicros(
                                instances.stream()
                                        .map(instance -> instance.latencies)
                                        .toList(),
                                0.5)
                        / 1_000));
        goals.addUpperBound(
                prefix + "seconds until a stopped instance is reported as gone",
                1,
                singleValue(measureSeconds(
                        last::leave,
                        instance -> instance.countMembers(member -> member.state() != MemberState.GONE) == 1)));
        last.close();
        closeAll();
    }

    private static void publishAtFixedRate(DiscoveredInstance sender) {
        long start = System.nanoTime();
        for (int i = 0; i < 2 * MESSAGES_PER_SECOND; i++) {
            LockSupport.parkNanos(start + TimeUnit.SECONDS.toNanos(i) / MESSAGES_PER_SECOND - System.nanoTime());
            sender.publish();
        }
    }

    private ProcessId nextProcess() {
        return new ProcessId("copy-" + startedCount++, System.currentTimeMillis());
    }

    private void measureFleet(
            String prefix, int size, int starts, Function<ProcessId, DiscoveredInstance.StoreAccess> accessFactory)
            throws InterruptedException, GeneralSecurityException {
        Supplier<DiscoveredInstance> factory = () -> {
            ProcessId self = nextProcess();
            return new DiscoveredInstance(self, accessFactory.apply(self), Loopback.createTransport(0));
        };
        List<Double> times = new ArrayList<>();
        try (Fleet fleet = new Fleet(size, factory)) {
            do {
                times.add(fleet.start());
                System.out.println(prefix + size + " instances: " + times);
            } while (times.size() < starts && fleet.isLinked());
            goals.addUpperBound(
                    prefix + "seconds until " + size + " instances that start together are all linked directly",
                    size == FLEET_SIZE ? 10 : (double) Fleet.timeout(size).toSeconds(),
                    Spread.of(times));
            if (fleet.isLinked()) {
                fleet.measureIdle(prefix, goals);
                fleet.measureRollingUpdate(prefix, goals);
            }
        }
        limits.add(List.of(
                prefix + size + " instances",
                Spread.of(times).format(),
                Spread.formatNumber(Handshakes.secondsFor(size))));
    }

    private double measureSeconds(Runnable action, Predicate<DiscoveredInstance> isDone) throws InterruptedException {
        long start = System.nanoTime();
        action.run();
        Await.until(() -> instances.stream().allMatch(isDone), "all instances are done");
        return (System.nanoTime() - start) / 1e9;
    }

    private static Spread singleValue(double value) {
        return Spread.of(List.of(value));
    }

    private void closeAll() {
        instances.forEach(DiscoveredInstance::close);
        instances.clear();
    }
}
