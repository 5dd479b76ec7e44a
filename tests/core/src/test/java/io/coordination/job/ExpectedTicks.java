package io.coordination.job;

import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * The ticks (scheduled execution times) of a job as the manual specifies them, computed without any production code.
 */
sealed interface ExpectedTicks {

    /** Returns the first tick that can follow a run for {@code tick} that ended at {@code end}. */
    long nextTick(long tick, long end);

    /** The ticks after {@code tick}, up to and including {@code until}. */
    List<Long> ticksBetween(long tick, long until);

    /** Ticks at fixed times, as defined by cron expressions. */
    record FixedTimes(NavigableSet<Long> times) implements ExpectedTicks {

        static FixedTimes of(LongStream times) {
            return new FixedTimes(new TreeSet<>(times.boxed().toList()));
        }

        @Override
        public long nextTick(long tick, long end) {
            return Objects.requireNonNull(times.higher(tick));
        }

        @Override
        public List<Long> ticksBetween(long tick, long until) {
            return until <= tick ? List.of() : List.copyOf(times.subSet(tick, false, until, true));
        }
    }

    /** Ticks that are defined by an interval rather than by fixed times. */
    sealed interface IntervalBased extends ExpectedTicks {

        long interval();
    }

    record FixedRate(long interval) implements IntervalBased {

        @Override
        public long nextTick(long tick, long end) {
            return tick + interval;
        }

        @Override
        public List<Long> ticksBetween(long tick, long until) {
            return LongStream.iterate(tick + interval, time -> time <= until, time -> time + interval)
                    .boxed()
                    .toList();
        }
    }

    record FixedDelay(long interval) implements IntervalBased {

        @Override
        public long nextTick(long tick, long end) {
            return end + interval;
        }

        /** Each tick depends on the end of a run, so no tick can be missed. */
        @Override
        public List<Long> ticksBetween(long tick, long until) {
            return List.of();
        }
    }
}
