package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.Cost;
import io.coordination.benchmarks.report.Heap;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Measures the cost of a lock in a store with many rows or many instances. Network delay and disk flushes are disabled
 * because they would mask that cost.
 */
public final class StoreGrowth {

    private static final Duration TRIAL_DURATION = Duration.ofSeconds(2);

    private StoreGrowth() {}

    /**
     * Measures the cost with the given number of rows. The memory figure is the size of a PostgreSQL row, including its
     * index.
     */
    public static Cost measureWithRows(int count) throws Exception {
        try (Servers servers = new Servers();
                Instances instances = new Instances()) {
            Instance instance = instances.start(servers.properties(Store.POSTGRESQL, Duration.ZERO));
            Locker locker = Locker.forStarter(instance);
            locker.acquireAndRelease("first");
            JdbcTemplate jdbc = instance.bean(JdbcTemplate.class);
            // A flush would hide the cost of the table's size
            jdbc.execute("alter system set fsync = off");
            jdbc.execute("select pg_reload_conf()");
            int insertedRows = jdbc.update(
                    "insert into coordination_lock select other.* from coordination_lock one, generate_series(1, ?) n, jsonb_populate_record(one, jsonb_build_object('id', left(repeat(md5(n::text), 2), length(one.id)))) other"
                            + " where one.lock_key = 'first'",
                    count);
            if (insertedRows != count) {
                throw new IllegalStateException(
                        "The first lock must leave one row to copy, but left " + insertedRows / count + ".");
            }
            jdbc.execute("vacuum analyze coordination_lock");
            double bytes = Objects.requireNonNull(
                    jdbc.queryForObject("select pg_total_relation_size('coordination_lock')", Double.class));
            return new Cost(measureMicrosPerLock(List.of(locker), 1_000), bytes / count);
        }
    }

    /**
     * Measures the cost with the given number of instances, each with one thread. The memory figure covers the whole
     * application.
     */
    public static Cost measureWithInstances(int count, int lockNameCount) throws Exception {
        try (Servers servers = new Servers();
                Instances instances = new Instances()) {
            List<String> properties = servers.properties(Store.REDIS, Duration.ZERO);
            long before = Heap.usedBytes();
            List<Locker> lockers = Stream.generate(() -> Locker.forStarter(instances.start(properties)))
                    .limit(count)
                    .toList();
            return new Cost(
                    measureMicrosPerLock(lockers, lockNameCount), (double) Heap.growthSince(before, instances) / count);
        }
    }

    private static double measureMicrosPerLock(List<Locker> lockers, int lockNameCount) throws InterruptedException {
        Load load = new Load(
                lockers.size(),
                thread -> () -> lockers.get(thread)
                        .acquireAndRelease("name-" + ThreadLocalRandom.current().nextInt(lockNameCount)));
        Trial unused = load.run(TRIAL_DURATION);
        return 1e6 / load.run(TRIAL_DURATION).perSecond();
    }
}
