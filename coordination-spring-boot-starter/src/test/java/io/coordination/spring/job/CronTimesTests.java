package io.coordination.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.job.Schedule;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronTimesTests {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    /** All times and offsets in these tests are multiples of this step. */
    private static final Duration STEP = Duration.ofMinutes(15);

    private static final Map<String, Predicate<LocalDateTime>> TIME_OF_DAY_EXPRESSIONS = Map.of(
            "0 30 2 * * *", time -> time.getHour() == 2 && time.getMinute() == 30,
            "0 45 1 * * *", time -> time.getHour() == 1 && time.getMinute() == 45,
            "@daily", time -> time.getHour() == 0 && time.getMinute() == 0,
            "0 30 23 * * *", time -> time.getHour() == 23 && time.getMinute() == 30,
            "0 0 2,3 * * *", time -> (time.getHour() == 2 || time.getHour() == 3) && time.getMinute() == 0,
            "0 */15 0-3 * * *", time -> time.getHour() <= 3,
            "0 0 */2 * * *", time -> time.getHour() % 2 == 0 && time.getMinute() == 0,
            "0 0 0-22 * * *", time -> time.getHour() <= 22 && time.getMinute() == 0,
            "0 15 2 * * SUN", time -> isSunday(time) && time.getHour() == 2 && time.getMinute() == 15);

    private static final Map<String, Predicate<LocalDateTime>> HOURLY_EXPRESSIONS = Map.of(
            "@hourly", time -> time.getMinute() == 0,
            "0 0 * * * *", time -> time.getMinute() == 0,
            "0 30 0-23 * * *", time -> time.getMinute() == 30,
            "0 45 */1 * * *", time -> time.getMinute() == 45,
            "0 */15 * * * *", time -> true,
            "0 0 * * * SUN", time -> isSunday(time) && time.getMinute() == 0);

    private static boolean isSunday(LocalDateTime time) {
        return time.getDayOfWeek() == DayOfWeek.SUNDAY;
    }

    /**
     * Lord Howe shifts by half an hour, Troll by two hours, Sao Paulo and Cairo at midnight, and Apia skipped a day.
     */
    @ParameterizedTest
    @CsvSource({
        "Europe/Berlin, 2026",
        "America/New_York, 2026",
        "Australia/Lord_Howe, 2026",
        "Pacific/Chatham, 2026",
        "Antarctica/Troll, 2026",
        "America/Sao_Paulo, 2018",
        "Africa/Cairo, 2010",
        "Pacific/Apia, 2011"
    })
    void timesAroundZoneTransitionsMatchBruteForceSearch(ZoneId zone, int year) {
        List<Instant> transitions = Stream.iterate(
                        LocalDateTime.of(year, 1, 1, 0, 0).toInstant(ZoneOffset.UTC),
                        time -> nextTransition(zone, time))
                .skip(1)
                .takeWhile(time -> time.atZone(zone).getYear() == year)
                .toList();

        assertThat(transitions).hasSizeGreaterThan(1);
        for (Instant transition : transitions) {
            TIME_OF_DAY_EXPRESSIONS.forEach((cron, matches) ->
                    assertNextTimesMatch(cron, zone, transition, firstReachedInstants(matches, zone, transition)));
            HOURLY_EXPRESSIONS.forEach((cron, matches) ->
                    assertNextTimesMatch(cron, zone, transition, matchingInstants(matches, zone, transition)));
        }
    }

    private static Instant nextTransition(ZoneId zone, Instant after) {
        ZoneOffsetTransition transition = zone.getRules().nextTransition(after);
        return transition == null ? after.plus(Duration.ofDays(366)) : transition.getInstant();
    }

    /** Returns the instants at which the local time matches. */
    private static NavigableSet<Instant> matchingInstants(
            Predicate<LocalDateTime> matches, ZoneId zone, Instant transition) {
        return new TreeSet<>(steps(transition, Duration.ofDays(9)).stream()
                .filter(time -> matches.test(LocalDateTime.ofInstant(time, zone)))
                .toList());
    }

    /** Returns the instants at which the local time first reaches or passes a matching time. */
    private static NavigableSet<Instant> firstReachedInstants(
            Predicate<LocalDateTime> matches, ZoneId zone, Instant transition) {
        List<Instant> steps = steps(transition, Duration.ofDays(9));
        NavigableSet<Instant> times = new TreeSet<>();
        LocalDateTime nextLocalTime = LocalDateTime.ofInstant(steps.get(0), zone);
        for (Instant time : steps) {
            for (;
                    !nextLocalTime.isAfter(LocalDateTime.ofInstant(time, zone));
                    nextLocalTime = nextLocalTime.plus(STEP)) {
                if (matches.test(nextLocalTime)) {
                    times.add(time);
                }
            }
        }
        return times;
    }

    private static void assertNextTimesMatch(
            String expression, ZoneId zone, Instant transition, NavigableSet<Instant> expected) {
        Schedule.Cron cron = CronTimes.of(expression, zone, ZoneOffset.UTC);
        for (Instant step : steps(transition, Duration.ofHours(4))) {
            for (Instant after : List.of(step.minusSeconds(1), step.minusMillis(1), step, step.plusMillis(1))) {
                assertThat(cron.next().apply(after))
                        .as("%s after %s", expression, after)
                        .isEqualTo(expected.higher(after));
            }
        }
    }

    private static List<Instant> steps(Instant transition, Duration radius) {
        return Stream.iterate(
                        transition.minus(radius),
                        time -> time.isBefore(transition.plus(radius)),
                        time -> time.plus(STEP))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "0 30 2 * * *, 2026-03-28T12:00:00Z, 2026-03-29T01:00:00Z, 2026-03-30T00:30:00Z",
        "0 30 2 * * *, 2026-10-24T12:00:00Z, 2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z",
        "* * * * * *, 2026-10-25T00:59:58.500Z, 2026-10-25T00:59:59Z, 2026-10-25T01:00:00Z",
        "59 59 2 * * *, 2026-10-25T00:59:58.500Z, 2026-10-25T00:59:59Z, 2026-10-26T01:59:59Z",
        "0 0 12 29 2 *, 2026-01-01T00:00:00Z, 2028-02-29T11:00:00Z, 2032-02-29T11:00:00Z",
        "0 0 * 1 7 *, 2026-07-01T20:30:00Z, 2026-07-01T21:00:00Z, 2027-06-30T22:00:00Z"
    })
    void nextTwoTimesInBerlinAreCorrect(String expression, Instant after, Instant first, Instant second) {
        Schedule.Cron cron = CronTimes.of(expression, null, BERLIN);

        assertThat(cron.next().apply(after)).isEqualTo(first);
        assertThat(cron.next().apply(first)).isEqualTo(second);
    }

    @ParameterizedTest
    @CsvSource({"0 0 0 30 2 *", "0 0 * 30 2 *"})
    void impossibleDateHasNoNextTime(String expression) {
        assertThat(CronTimes.of(expression, BERLIN, BERLIN).next().apply(Instant.EPOCH))
                .isNull();
    }

    @Test
    void textNormalizesSpacesAndShowsOnlyExplicitZone() {
        assertThat(CronTimes.of(" 0  30 2 * * * ", BERLIN, ZoneOffset.UTC).text())
                .isEqualTo("cron 0 30 2 * * * in Europe/Berlin");
        assertThat(CronTimes.of("0 30 2 * * *", null, BERLIN).text()).isEqualTo("cron 0 30 2 * * *");
    }

    @Test
    void incompleteExpressionIsRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> CronTimes.of("0 30", null, BERLIN));
    }
}
