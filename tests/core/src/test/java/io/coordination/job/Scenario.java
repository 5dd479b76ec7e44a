package io.coordination.job;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The jobs and durations of one {@link JobWalk} simulation. Durations are in milliseconds.
 *
 * @param length the duration of the phase with faults
 * @param quietPeriod the duration of the fault-free phase that follows
 * @param maxRunDuration the maximum duration of a normal run; one run in twelve takes up to two leases
 * @param meanFaultInterval the mean time between two faults
 * @param downtime the maximum time without any instance
 */
record Scenario(
        List<WalkJob> jobs,
        int instances,
        long start,
        long length,
        long quietPeriod,
        long lease,
        long maxRunDuration,
        long meanFaultInterval,
        long downtime) {

    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;

    private static final long NEW_YEAR = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final long DST_START = Instant.parse("2026-03-29T01:00:00Z").toEpochMilli();
    private static final long DST_END = Instant.parse("2026-10-25T01:00:00Z").toEpochMilli();

    static Scenario year() {
        return berlinScenario(365 * DAY, 8 * HOUR);
    }

    /** The first ten days of the year, with more faults. */
    static Scenario tenDays() {
        return berlinScenario(10 * DAY, HOUR);
    }

    /**
     * Creates a scenario with jobs in the Berlin time zone that starts on January 1, 2026 and uses the default lease.
     */
    private static Scenario berlinScenario(long length, long meanFaultInterval) {
        WalkJob daily = WalkJob.cron("daily", eachDayAt(2 * HOUR + 30 * MINUTE), "0 30 2 * * *");
        WalkJob hourly = WalkJob.cron("hourly", every(HOUR, 370 * DAY), "0 0 * * * *");
        // The two expressions share 14:00, and also 03:00 on the day when daylight saving time starts
        WalkJob twoSchedules =
                WalkJob.cron("two", eachDayAt(2 * HOUR, 3 * HOUR, 14 * HOUR), "0 0 2,14 * * *", "0 0 3,14 * * *");
        WalkJob rate = WalkJob.rate(Duration.ofHours(17));
        WalkJob delay = WalkJob.delay(Duration.ofHours(19), Duration.ofMinutes(1));
        List<WalkJob> jobs = List.of(
                daily,
                daily.withRetriesAndCatchUp(10),
                hourly.withRetriesAndCatchUp(10),
                twoSchedules,
                twoSchedules.withRetriesAndCatchUp(10),
                rate,
                rate.withRetriesAndCatchUp(10),
                delay,
                delay.withRetriesAndCatchUp(10));
        return new Scenario(jobs, 5, NEW_YEAR, length, DAY, 30 * SECOND, 5 * SECOND, meanFaultInterval, 3 * DAY);
    }

    /** Three jobs that tick about once per second, run for a minute with a fault every two seconds. */
    static Scenario dense(long seed) {
        WalkJob everySecond = WalkJob.cron("second", every(SECOND, 3 * MINUTE), "* * * * * *");
        WalkJob twoSchedules = WalkJob.cron(
                "two",
                LongStream.concat(every(2 * SECOND, 3 * MINUTE), every(3 * SECOND, 3 * MINUTE)),
                "*/2 * * * * *",
                "*/3 * * * * *");
        WalkJob rate = WalkJob.rate(Duration.ofMillis(1_300));
        WalkJob delay = WalkJob.delay(Duration.ofMillis(900), Duration.ofMillis(500));
        List<List<WalkJob>> choices = List.of(
                List.of(everySecond.withRetriesAndCatchUp(1), twoSchedules, delay),
                List.of(everySecond, rate.withRetriesAndCatchUp(2), delay.withRetriesAndCatchUp(1)),
                List.of(everySecond.withRetrySettings(1, 2), twoSchedules.withRetriesAndCatchUp(3), rate),
                List.of(
                        everySecond.withRetrySettings(2, 0).withMissedTick(),
                        everySecond.withRetrySettings(0, 1),
                        rate.withRetrySettings(1, 0)));
        List<WalkJob> jobs = choices.get(Math.floorMod(seed, choices.size()));
        return new Scenario(jobs, 3, NEW_YEAR, MINUTE, 30 * SECOND, 3 * SECOND, 150, 2 * SECOND, 8 * SECOND);
    }

    private static LongStream every(long period, long length) {
        return LongStream.rangeClosed(0, length / period).map(number -> NEW_YEAR + number * period);
    }

    /**
     * Returns the given Berlin times of day for each day. A time that is skipped when daylight saving time starts maps
     * to the moment of the change. A time that is repeated when it ends maps to its first occurrence.
     */
    private static LongStream eachDayAt(long... timesOfDay) {
        return every(DAY, 370 * DAY)
                .flatMap(day -> LongStream.of(timesOfDay).map(time -> day + time))
                .map(local -> local - HOUR < DST_START || local - 2 * HOUR >= DST_END
                        ? local - HOUR
                        : Math.max(DST_START, local - 2 * HOUR));
    }
}
