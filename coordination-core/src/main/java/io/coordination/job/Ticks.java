package io.coordination.job;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the ticks of a schedule after a given time. */
final class Ticks {

    private final Function<Instant, @Nullable Instant> next;
    private final Instant after;

    private Ticks(Function<Instant, @Nullable Instant> next, Instant after) {
        this.next = next;
        this.after = after;
    }

    static Ticks of(Schedule.Cron cron, Instant after) {
        return new Ticks(cron.next(), after);
    }

    static Ticks every(Duration period, Instant first) {
        return new Ticks(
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
        return Objects.requireNonNullElse(next.apply(Now.later(after, time)), Instant.MAX);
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
