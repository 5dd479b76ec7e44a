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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Measures how instances discover each other, and how fast they exchange messages through the store. */
public final class DiscoverySuite {
    private static final int LARGE_CLUSTER_SIZE = 50;
    private static final double TIMEOUT_SECONDS = 60;
    private static final int IDLE_SECONDS = 25;
    private static final int MESSAGES_PER_SECOND = 1_000;
    private static final int BURST_MESSAGES = 20_000;

    private final GoalTable goals = new GoalTable();
    private final List<DiscoveredInstance> instances = new ArrayList<>();
    private int startedCount;

    public ResultPage run() throws Exception {
        LogSilencer.silence();
        ResultPage page = new ResultPage("Identical copies");
        page.addParagraph("All instances run in one JVM, without Spring, each with its own connections to a"
                + " server on this machine. Each figure comes from one trial, except that the 50"
                + " instances start three times; the first time, their code is not yet compiled."
                + " A start that has not finished after 60 s is aborted and counts as 60 s."
                + " Their 1,225 TLS handshakes share the cores of this machine. Messages are 100 bytes long.");
        try (Database postgres = Database.startPostgres()) {
            new ResourceDatabasePopulator(new ClassPathResource(LockTable.SCRIPT)).execute(postgres.createPool());
            measure("PostgreSQL", self -> DiscoveredInstance.StoreAccess.of(postgres, self));
        }
        try (Redis redis = new Redis()) {
            measure("Redis", self -> DiscoveredInstance.StoreAccess.of(redis));
        }
        goals.addTo(page);
        return page;
    }

    private void measure(String store, Function<ProcessId, DiscoveredInstance.StoreAccess> accessFactory)
            throws InterruptedException {
        Supplier<DiscoveredInstance> directInstanceFactory =
                () -> addInstance(accessFactory, Loopback.createTransport(0));
        measureThreeInstances(store + ", direct links: ", directInstanceFactory);
        measureThreeInstances(store + ", through the store: ", () -> addInstance(accessFactory, null));
        measureLargeCluster(store + ": ", directInstanceFactory);
    }

    private DiscoveredInstance addInstance(
            Function<ProcessId, DiscoveredInstance.StoreAccess> accessFactory,
            @Nullable StompTransport directTransport) {
        ProcessId self = new ProcessId("copy-" + startedCount++, System.currentTimeMillis());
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

    private void measureLargeCluster(String prefix, Supplier<DiscoveredInstance> factory) throws InterruptedException {
        List<Double> times = new ArrayList<>();
        for (int round = 0; round < 3 && !times.contains(TIMEOUT_SECONDS); round++) {
            closeAll();
            List<DiscoveredInstance> cluster =
                    Stream.generate(factory).limit(LARGE_CLUSTER_SIZE).toList();
            try {
                times.add(measureSeconds(
                        () -> cluster.forEach(DiscoveredInstance::start),
                        instance -> instance.countMembers(member -> member.linked() != null && member.detour() == null)
                                == LARGE_CLUSTER_SIZE - 1));
            } catch (IllegalStateException timedOut) {
                times.add(TIMEOUT_SECONDS);
            }
        }
        goals.addUpperBound(
                prefix + "seconds until 50 instances that start together are all linked directly",
                10,
                Spread.of(times));
        TimeUnit.SECONDS.sleep(3);
        instances.forEach(instance -> instance.statementCount.reset());
        TimeUnit.SECONDS.sleep(IDLE_SECONDS);
        goals.addUpperBound(
                prefix + "statements per second from 50 idle instances",
                10,
                singleValue(instances.stream()
                                .mapToDouble(instance -> instance.statementCount.doubleValue())
                                .sum()
                        / IDLE_SECONDS));
        closeAll();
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
