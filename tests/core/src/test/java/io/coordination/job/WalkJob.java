package io.coordination.job;

import io.coordination.spring.job.CronTimes;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A job in a walk (a seeded random simulation), as an application would declare it, with its expected ticks (scheduled
 * execution times).
 */
record WalkJob(
        String name,
        List<Schedule> schedules,
        ExpectedTicks expected,
        long initialDelay,
        int retries,
        int catchUp,
        boolean runsMissedTick) {

    static WalkJob cron(String name, LongStream times, String... expressions) {
        List<Schedule> schedules = Stream.of(expressions)
                .<Schedule>map(
                        expression -> cached(CronTimes.of(expression, ZoneId.of("Europe/Berlin"), ZoneOffset.UTC)))
                .toList();
        return new WalkJob(name, schedules, ExpectedTicks.FixedTimes.of(times), 0, 0, 0, false);
    }

    /**
     * Caches the results of a cron schedule, which saves a third of the run time of a simulated year. A result is valid
     * for all arguments between the queried time and the result itself.
     */
    private static Schedule.Cron cached(Schedule.Cron cron) {
        NavigableMap<Instant, Instant> earliestArguments = new TreeMap<>();
        return new Schedule.Cron(cron.expression(), after -> {
            Map.Entry<Instant, Instant> cachedEntry = earliestArguments.higherEntry(after);
            if (cachedEntry != null && !after.isBefore(cachedEntry.getValue())) {
                return cachedEntry.getKey();
            }
            Instant next = Objects.requireNonNull(cron.next().apply(after));
            earliestArguments.put(next, after);
            return next;
        });
    }

    static WalkJob rate(Duration period) {
        return new WalkJob(
                "rate",
                List.of(new Schedule.FixedRate(period)),
                new ExpectedTicks.FixedRate(period.toMillis()),
                0,
                0,
                0,
                false);
    }

    static WalkJob delay(Duration delay, Duration initialDelay) {
        return new WalkJob(
                "delay",
                List.of(new Schedule.FixedDelay(delay)),
                new ExpectedTicks.FixedDelay(delay.toMillis()),
                initialDelay.toMillis(),
                0,
                0,
                false);
    }

    WalkJob withRetrySettings(int retriesAfterCrash, int catchUpTicks) {
        return new WalkJob(
                name + "/" + retriesAfterCrash + "/" + catchUpTicks,
                schedules,
                expected,
                initialDelay,
                retriesAfterCrash,
                catchUpTicks,
                runsMissedTick);
    }

    WalkJob withMissedTick() {
        return new WalkJob(name + "/late", schedules, expected, initialDelay, retries, catchUp, true);
    }

    /** Uses the maximum catchUp, which covers the longest outage of any walk. */
    WalkJob withRetriesAndCatchUp(int retriesAfterCrash) {
        return withRetrySettings(retriesAfterCrash, JobSettings.MAXIMUM_CATCH_UP);
    }

    boolean hasRetriesAndCatchUp() {
        return retries > 0 && catchUp == JobSettings.MAXIMUM_CATCH_UP;
    }

    JobSettings settings(long lease) {
        return JobSettings.of(Duration.ofMillis(lease))
                .withRetriesAfterCrash(retries)
                .withCatchUp(catchUp)
                .withRunsMissedTick(runsMissedTick);
    }
}
