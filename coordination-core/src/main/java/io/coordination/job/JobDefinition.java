package io.coordination.job;

import java.time.Duration;
import java.time.ZoneId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A job that the application declares in code, for {@link JobScheduler}. Immutable.
 *
 * @param name the name of the job and of its lock, whose settings are those of {@code coordination.locks}
 * @param retriesAfterCrash how many times a tick is retried if the instance crashes during the run; at most 100
 * @param catchUp how many missed ticks are caught up, at most 1,000; null to leave that to {@code coordination.jobs.run-missed-tick}
 */
public record JobDefinition(
        String name,
        Trigger trigger,
        int retriesAfterCrash,
        @Nullable Integer catchUp) {

    /** When a job is due. */
    public sealed interface Trigger {}

    /**
     * The times of a cron expression, as in Spring's {@code @Scheduled}.
     *
     * @param zone null for the time zone of the instance
     */
    public record Cron(String expression, @Nullable ZoneId zone) implements Trigger {}

    /** One tick in each period, from 1 ms to 365 days. */
    public record FixedRate(Duration period) implements Trigger {}

    /** A delay after the end of the last run, from 1 ms to 365 days. */
    public record FixedDelay(Duration delay) implements Trigger {}

    public JobDefinition {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(trigger, "trigger");
    }

    /** {@return a job with a cron expression in the time zone of the instance} */
    public static JobDefinition cron(String name, String expression) {
        return new JobDefinition(name, new Cron(expression, null), 0, null);
    }

    /** {@return a job with a cron expression in the given time zone} */
    public static JobDefinition cron(String name, String expression, ZoneId zone) {
        return new JobDefinition(name, new Cron(expression, zone), 0, null);
    }

    /** {@return a job that runs once in each period} */
    public static JobDefinition fixedRate(String name, Duration period) {
        return new JobDefinition(name, new FixedRate(period), 0, null);
    }

    /** {@return a job that runs again when the delay has passed since the end of its last run} */
    public static JobDefinition fixedDelay(String name, Duration delay) {
        return new JobDefinition(name, new FixedDelay(delay), 0, null);
    }

    /** {@return a copy that retries a crashed run this many times} */
    public JobDefinition withRetriesAfterCrash(int value) {
        return new JobDefinition(name, trigger, value, catchUp);
    }

    /** {@return a copy that catches up this many missed ticks} */
    public JobDefinition withCatchUp(int value) {
        return new JobDefinition(name, trigger, retriesAfterCrash, value);
    }
}
