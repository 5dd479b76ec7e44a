package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.RatioTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Counts the scripts that Redis runs for each hand-over of one lock, with few and with many instances. */
final class HandOverCost implements Measurement {

    private static final int FEW_INSTANCES = 2;
    private static final int MANY_INSTANCES = 20;
    private static final Duration HOLD_TIME = Duration.ofMillis(20);
    private static final Resource LOCK = Resource.named("contended");
    private static final int WARM_UP_ITERATIONS = 1;
    private static final int ITERATIONS = 3;

    /** A line of {@code INFO commandstats} for a command that runs a script or a function. */
    private static final Pattern SCRIPT_CALLS = Pattern.compile("cmdstat_(?:eval|fcall)\\w*=calls=(\\d+)");

    private final Servers servers;
    private final Schedule schedule;

    HandOverCost(Servers servers, Schedule schedule) {
        this.servers = servers;
        this.schedule = schedule;
    }

    @Override
    public void addTo(ResultPage page, RatioTable ratios) throws Exception {
        List<Double> withFewInstances = measureScriptsPerHandOver(FEW_INSTANCES);
        List<Double> withManyInstances = measureScriptsPerHandOver(MANY_INSTANCES);
        page.addTable(
                "Instances contending for one lock, Redis",
                List.of("", "scripts for each hand-over"),
                List.of(
                        List.of(
                                FEW_INSTANCES + " instances",
                                Spread.of(withFewInstances).format()),
                        List.of(
                                MANY_INSTANCES + " instances",
                                Spread.of(withManyInstances).format())));
        page.addParagraph("Each instance has one thread, which holds the lock for " + HOLD_TIME.toMillis()
                + " ms and immediately requests it again. Each grant counts as a hand-over."
                + " The scripts are counted by `INFO commandstats`.");
        ratios.add(
                "Scripts for each hand-over: ratio of " + MANY_INSTANCES + " instances to " + FEW_INSTANCES,
                Spread.ofPairs(
                        withManyInstances, withFewInstances, (manyScripts, fewScripts) -> manyScripts / fewScripts));
    }

    /**
     * Returns one value per round. No other instances run at the same time, because idle instances also run scripts.
     */
    private List<Double> measureScriptsPerHandOver(int count) throws Exception {
        List<String> properties = servers.properties(Store.REDIS, Servers.DEFAULT_DELAY);
        try (Instances instances = new Instances()) {
            List<Instance> started = Stream.generate(() -> instances.start(properties))
                    .limit(count)
                    .toList();
            Load load = new Load(count, thread -> {
                DistributedLockManager locks = started.get(thread).locks();
                return () -> locks.run(LOCK, lease -> Thread.sleep(HOLD_TIME.toMillis()));
            });
            schedule.warmUp(load, WARM_UP_ITERATIONS);
            List<Double> values = new ArrayList<>();
            for (int round = 1; round <= schedule.rounds(); round++) {
                long before = countScriptCalls(started.get(0));
                Trial trial = load.run(schedule.iteration().multipliedBy(ITERATIONS));
                long scripts = countScriptCalls(started.get(0)) - before;
                System.out.println(count + " instances, round " + round + ": " + trial + ", " + scripts + " scripts");
                values.add((double) scripts / trial.succeeded());
            }
            return values;
        }
    }

    private static long countScriptCalls(Instance instance) {
        try (RedisConnection redis =
                instance.bean(LettuceConnectionFactory.class).getConnection()) {
            return Objects.requireNonNull(redis.serverCommands().info("commandstats")).entrySet().stream()
                    .flatMap(line -> SCRIPT_CALLS
                            .matcher(line.getKey() + "=" + line.getValue())
                            .results())
                    .mapToLong(calls -> Long.parseLong(calls.group(1)))
                    .sum();
        }
    }
}
