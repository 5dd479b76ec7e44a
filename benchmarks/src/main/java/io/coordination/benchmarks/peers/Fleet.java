package io.coordination.benchmarks.peers;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.Spread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Many instances that start together, stay idle, and are then replaced one by one. */
final class Fleet implements AutoCloseable {

    static final int REPLACED_INSTANCES = 10;

    private static final int IDLE_SECONDS = 25;

    private final int size;
    private final Supplier<DiscoveredInstance> factory;
    private final List<DiscoveredInstance> instances = new ArrayList<>();

    Fleet(int size, Supplier<DiscoveredInstance> factory) {
        this.size = size;
        this.factory = factory;
    }

    /** A start that takes longer is aborted. */
    static Duration timeout(int size) {
        return Duration.ofMillis(25L * size * size);
    }

    /** Replaces all instances, and returns the seconds until the new ones are linked, or the timeout. */
    double start() throws InterruptedException {
        close();
        Stream.generate(factory).limit(size).forEach(instances::add);
        long start = System.nanoTime();
        instances.forEach(DiscoveredInstance::start);
        while (!isLinked() && System.nanoTime() - start < timeout(size).toNanos()) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        return (System.nanoTime() - start) / 1e9;
    }

    boolean isLinked() {
        return instances.stream()
                .allMatch(
                        instance -> instance.countMembers(member -> member.linked() != null && member.detour() == null)
                                == size - 1);
    }

    void measureIdle(String prefix, GoalTable goals) throws InterruptedException {
        TimeUnit.SECONDS.sleep(3);
        instances.forEach(instance -> instance.statementCount.reset());
        TimeUnit.SECONDS.sleep(IDLE_SECONDS);
        double statements = instances.stream()
                .mapToDouble(instance -> instance.statementCount.doubleValue())
                .sum();
        goals.addUpperBound(
                prefix + "statements per second from " + size + " idle instances",
                size / 5.0,
                Spread.of(List.of(statements / IDLE_SECONDS)));
    }

    void measureRollingUpdate(String prefix, GoalTable goals) throws InterruptedException {
        instances.forEach(instance -> instance.suspected.clear());
        List<String> suspected = new ArrayList<>();
        List<String> stopped = new ArrayList<>();
        while (stopped.size() < REPLACED_INSTANCES) {
            DiscoveredInstance oldest = instances.remove(0);
            // Before it closes its own links
            suspected.addAll(oldest.suspected);
            stopped.add(oldest.self.nodeId());
            oldest.close();
            DiscoveredInstance replacement = factory.get();
            instances.add(replacement);
            replacement.start();
            Await.until(this::isLinked, "the new instance is linked");
        }
        instances.forEach(instance -> suspected.addAll(instance.suspected));
        suspected.removeAll(stopped);
        double suspicions = suspected.size();
        goals.addUpperBound(
                prefix + "false suspicions while " + REPLACED_INSTANCES + " of " + size + " instances are replaced",
                0,
                Spread.of(List.of(suspicions)));
    }

    @Override
    public void close() {
        instances.forEach(DiscoveredInstance::close);
        instances.clear();
    }
}
