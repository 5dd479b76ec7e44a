package io.coordination.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TickSequenceTests {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final Random random = new Random(1);

    @Test
    void periodicSequenceStartsAtFirstTick() {
        TickSequence ticks = TickSequence.every(Duration.ofMillis(700), START);

        assertThat(ticks.first()).isEqualTo(START);
        assertThat(ticks.firstAfter(Instant.EPOCH)).isEqualTo(START);
        assertThat(ticks.firstAfter(START)).isEqualTo(at(700));
        assertThat(ticks.firstAfter(at(1_399))).isEqualTo(at(1_400));
    }

    @Test
    void latestPeriodicTicksMatchExhaustiveSearch() {
        for (int i = 0; i < 500; i++) {
            long period = random.nextLong(1, 1L << random.nextInt(1, 35));
            Instant until = at(random.nextInt(-1, 30) * period + random.nextInt(-1, 2));
            int count = random.nextInt(1, 20);
            List<Instant> allTicks = Stream.iterate(
                            START, tick -> !tick.isAfter(until), tick -> tick.plusMillis(period))
                    .toList();

            assertThat(TickSequence.every(Duration.ofMillis(period), START).latest(count, until))
                    .isEqualTo(lastElements(count, allTicks));
        }
    }

    @Test
    void latestCronTimesMatchExhaustiveSearch() {
        for (int i = 0; i < 500; i++) {
            NavigableSet<Instant> times = new TreeSet<>(
                    Stream.generate(this::randomSkewedTime).limit(30).toList());
            Instant after = randomSkewedTime();
            Instant until = randomSkewedTime();
            int count = random.nextInt(1, 20);
            List<Instant> allTicks = times.stream()
                    .filter(time -> time.isAfter(after) && !time.isAfter(until))
                    .toList();

            assertThat(TickSequence.of(new Schedule.Cron("listed", times::higher), after)
                            .latest(count, until))
                    .isEqualTo(lastElements(count, allTicks));
        }
    }

    @Test
    void scheduleWithoutFurtherTimesHasNoTicks() {
        TickSequence ticks = TickSequence.of(new Schedule.Cron("never", time -> null), START);

        assertThat(ticks.first()).isEqualTo(Instant.MAX);
        assertThat(ticks.latest(3, at(5_000))).isEmpty();
    }

    @Test
    void latestTicksAreFoundWithoutScanningAllMissedTicks() {
        AtomicInteger searches = new AtomicInteger();
        Schedule.Cron eachSecond = new Schedule.Cron("* * * * * *", time -> {
            searches.incrementAndGet();
            return Instant.ofEpochSecond(time.getEpochSecond() + 1);
        });
        Instant until = START.plus(Duration.ofDays(365));

        assertThat(TickSequence.of(eachSecond, START).latest(2, until)).containsExactly(until.minusSeconds(1), until);
        assertThat(searches).hasValueLessThan(30);
    }

    /** Returns a random time that is biased toward small values, so that times often coincide. */
    private Instant randomSkewedTime() {
        return at(random.nextLong(1L << random.nextInt(1, 36)));
    }

    private static List<Instant> lastElements(int count, List<Instant> allTicks) {
        return allTicks.subList(Math.max(0, allTicks.size() - count), allTicks.size());
    }

    private static Instant at(long millis) {
        return START.plusMillis(millis);
    }
}
