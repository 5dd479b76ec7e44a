package io.coordination.job;

import io.coordination.Internal;
import io.coordination.runtime.LogText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The times at which a job is due.
 *
 * @hidden
 */
@Internal
public sealed interface Schedule {

    /** The minimum period or delay. */
    Duration MIN_INTERVAL = Duration.ofMillis(1);

    /** The maximum period or delay. */
    Duration MAX_INTERVAL = Duration.ofDays(365);

    /**
     * {@return a human-readable form of the schedule, such as {@code cron 0 0 * * * *}} Instances with the same text
     * share their ticks.
     */
    String text();

    /**
     * A schedule whose times are the same on all instances.
     *
     * @param next returns the first time after its argument, in whole milliseconds, or null if there is none
     * @hidden
     */
    record Cron(String expression, Function<Instant, @Nullable Instant> next) implements Schedule {

        @Override
        public String text() {
            return "cron " + expression;
        }
    }

    /**
     * A schedule with one tick per period.
     *
     * @hidden
     */
    record FixedRate(Duration period) implements Schedule {

        public FixedRate {
            period = requireValid("period", period);
        }

        @Override
        public String text() {
            return "fixedRate " + period;
        }
    }

    /**
     * A schedule whose next tick is a fixed delay after the end of the last run.
     *
     * @hidden
     */
    record FixedDelay(Duration delay) implements Schedule {

        public FixedDelay {
            delay = requireValid("delay", delay);
        }

        @Override
        public String text() {
            return "fixedDelay " + delay;
        }
    }

    /** {@return whether a schedule may have this period or delay} */
    static boolean accepts(Duration interval) {
        return interval.compareTo(MIN_INTERVAL) >= 0 && interval.compareTo(MAX_INTERVAL) <= 0;
    }

    private static Duration requireValid(String name, Duration interval) {
        if (!accepts(interval)) {
            throw new IllegalArgumentException(
                    "The " + name + " of a job must be from 1 ms to 365 days, but was " + LogText.of(interval) + ".");
        }
        return interval.truncatedTo(ChronoUnit.MILLIS);
    }
}
