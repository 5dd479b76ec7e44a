package io.coordination.job;

import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** The ticks of a job according to the manual, without any shipped code. */
sealed interface ExpectedTicks {

    /** The first tick that can follow a run for {@code tick} that has ended at {@code end}. */
    long following(long tick, long end);

    /** The ticks after {@code tick}, up to and including {@code until}. */
    List<Long> between(long tick, long until);

    /** The times of cron expressions. */
    record Listed(NavigableSet<Long> times) implements ExpectedTicks {

        static Listed of(LongStream times) {
            return new Listed(new TreeSet<>(times.boxed().toList()));
        }

        @Override
        public long following(long tick, long end) {
            return Objects.requireNonNull(times.higher(tick));
        }

        @Override
        public List<Long> between(long tick, long until) {
            return until <= tick ? List.of() : List.copyOf(times.subSet(tick, false, until, true));
        }
    }

    /** Ticks without fixed times. */
    sealed interface Spaced extends ExpectedTicks {

        long interval();
    }

    record Rate(long interval) implements Spaced {

        @Override
        public long following(long tick, long end) {
            return tick + interval;
        }

        @Override
        public List<Long> between(long tick, long until) {
            return LongStream.iterate(tick + interval, time -> time <= until, time -> time + interval)
                    .boxed()
                    .toList();
        }
    }

    record Delay(long interval) implements Spaced {

        @Override
        public long following(long tick, long end) {
            return end + interval;
        }

        /** A tick needs the end of a run, so none can be missed. */
        @Override
        public List<Long> between(long tick, long until) {
            return List.of();
        }
    }
}
