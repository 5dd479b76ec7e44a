package io.coordination.job;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the ticks (execution times) of a schedule after a given time. */
record TickSequence(Function<Instant, @Nullable Instant> nextTickFunction, Instant after) {

    static TickSequence of(Schedule.Cron cron, Instant after) {
        return new TickSequence(cron.next(), after);
    }

    static TickSequence every(Duration period, Instant first) {
        return new TickSequence(
                time -> time.isBefore(first)
                        ? first
                        : first.plusMillis(((time.toEpochMilli() - first.toEpochMilli()) / period.toMillis() + 1)
                                * period.toMillis()),
                first.minusMillis(1));
    }

    /** Returns the first tick, or {@link Instant#MAX} if there is none. */
    Instant first() {
        return firstAfter(after);
    }

    /** Returns the first tick after the given time, or {@link Instant#MAX} if there is none. */
    Instant firstAfter(Instant time) {
        return Objects.requireNonNullElse(nextTickFunction.apply(ClockReading.later(after, time)), Instant.MAX);
    }

    /**
     * Returns the last ticks up to the given time, oldest first. Searches backwards in growing windows, because a job
     * may have missed millions of ticks.
     */
    List<Instant> latest(int count, Instant until) {
        if (first().isAfter(until)) {
            return List.of();
        }
        for (Duration window = Duration.ofMillis(250); ; window = window.multipliedBy(2)) {
            Instant from = until.minus(window);
            List<Instant> ticks = new ArrayList<>();
            for (Instant tick = firstAfter(from); !tick.isAfter(until); tick = firstAfter(tick)) {
                ticks.add(tick);
            }
            if (ticks.size() >= count || !from.isAfter(after)) {
                return ticks.subList(Math.max(0, ticks.size() - count), ticks.size());
            }
        }
    }
}
