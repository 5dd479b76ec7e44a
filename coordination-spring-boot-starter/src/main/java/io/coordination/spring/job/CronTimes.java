package io.coordination.spring.job;

import io.coordination.Internal;
import io.coordination.job.Schedule;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.util.StringUtils;

/**
 * Computes the fire times of a cron expression. An expression that matches every hour follows elapsed time. Any other
 * expression specifies times of day, each of which fires once a day: a time repeated by a daylight saving transition
 * fires at its first occurrence, and a skipped time fires at the transition.
 *
 * @hidden
 */
@Internal
public final class CronTimes {

    private static final int REMEMBERED_SEARCHES = 8;

    private CronTimes() {}

    /** Creates the schedule. Its description includes the zone only if the annotation specifies one. */
    public static Schedule.Cron of(String expression, @Nullable ZoneId namedZone, ZoneId defaultZone) {
        CronExpression cron = CronExpression.parse(expression);
        ZoneId zone = namedZone == null ? defaultZone : namedZone;
        String[] fields = StringUtils.tokenizeToStringArray(expression, " ");
        String text = String.join(" ", fields) + (namedZone == null ? "" : " in " + namedZone.getId());
        return new Schedule.Cron(
                text,
                remembering(
                        runsEveryHour(fields)
                                ? after -> nextByElapsedTime(cron, zone, after)
                                : after -> nextByTimeOfDay(cron, zone, after)));
    }

    /** Each step of a job asks for the same few ticks again, and the searches would take half of its time. */
    private static Function<Instant, @Nullable Instant> remembering(Function<Instant, @Nullable Instant> search) {
        ConcurrentLruCache<Long, Optional<Instant>> ticks = new ConcurrentLruCache<>(
                REMEMBERED_SEARCHES, second -> Optional.ofNullable(search.apply(Instant.ofEpochSecond(second))));
        return after -> ticks.get(after.getEpochSecond()).orElse(null);
    }

    private static boolean runsEveryHour(String[] fields) {
        if (fields.length == 1) {
            return fields[0].equalsIgnoreCase("@hourly");
        }
        CronExpression hours = CronExpression.parse("0 0 " + fields[2] + " * * *");
        LocalDateTime midnight = LocalDate.EPOCH.atStartOfDay();
        return IntStream.range(0, 24)
                .allMatch(hour -> midnight.plusHours(hour + 1L).equals(hours.next(midnight.plusHours(hour))));
    }

    /** Each search stays within one UTC offset, so a transition neither adds nor drops a fire time. */
    private static @Nullable Instant nextByElapsedTime(CronExpression cron, ZoneId zone, Instant after) {
        Instant from = after.truncatedTo(ChronoUnit.SECONDS);
        while (true) {
            Instant first = from.plusSeconds(1);
            OffsetDateTime next = cron.next(from.atOffset(zone.getRules().getOffset(first)));
            ZoneOffsetTransition transition = zone.getRules().nextTransition(first);
            if (next == null || transition == null || next.toInstant().isBefore(transition.getInstant())) {
                return next == null ? null : next.toInstant();
            }
            from = transition.getInstant().minusSeconds(1);
        }
    }

    private static @Nullable Instant nextByTimeOfDay(CronExpression cron, ZoneId zone, Instant after) {
        LocalDateTime local = LocalDateTime.ofInstant(after, zone);
        ZoneOffsetTransition overlap = zone.getRules().getTransition(local);
        if (overlap != null && !after.isBefore(overlap.getInstant())) {
            local = overlap.getDateTimeBefore().minusSeconds(1);
        }
        LocalDateTime next = cron.next(local);
        if (next == null) {
            return null;
        }
        ZoneOffsetTransition transition = zone.getRules().getTransition(next);
        return transition != null && transition.isGap()
                ? transition.getInstant()
                : next.atZone(zone).toInstant();
    }
}
