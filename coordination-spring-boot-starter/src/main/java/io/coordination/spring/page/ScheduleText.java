package io.coordination.spring.page;

import io.coordination.runtime.LogText;
import java.time.Duration;
import java.time.LocalTime;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Puts schedules into words. It parses their technical form, which instances of every release send, and which cannot
 * change because it identifies a schedule in the store.
 */
final class ScheduleText {

    private static final Pattern INTERVAL = Pattern.compile("(fixedRate|fixedDelay) (PT[\\d.HMS]+)");
    private static final Pattern CRON = Pattern.compile("cron (.+?)( in \\S+)?");
    private static final Pattern STEP = Pattern.compile("((?:0 ){0,2})(?:\\*|[*0]/([1-9]\\d?))(?: \\*)+");
    private static final Pattern HOURLY = Pattern.compile("0 (\\d\\d?) \\* \\* \\* \\*");
    private static final Pattern TIME_OF_DAY = Pattern.compile("(\\d\\d?) (\\d\\d?) (\\d\\d?) (\\S+) (\\S+) (\\S+)");
    private static final List<String> WEEKDAYS = List.of("Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");
    private static final Map<String, String> MACROS = Map.of(
            "@HOURLY", "0 0 * * * *",
            "@DAILY", "0 0 0 * * *",
            "@MIDNIGHT", "0 0 0 * * *",
            "@WEEKLY", "0 0 0 * * 0",
            "@MONTHLY", "0 0 0 1 * *",
            "@YEARLY", "0 0 0 1 1 *",
            "@ANNUALLY", "0 0 0 1 1 *");

    private ScheduleText() {}

    static String of(List<String> schedules) {
        return schedules.stream().map(ScheduleText::describe).collect(Collectors.joining("; "));
    }

    /** A schedule without a short and exact description keeps its technical form. */
    private static String describe(String schedule) {
        Matcher interval = INTERVAL.matcher(schedule);
        if (interval.matches()) {
            String length = LogText.of(Duration.parse(interval.group(2)));
            return interval.group(1).equals("fixedRate") ? "every " + length : length + " after each run";
        }
        Matcher cron = CRON.matcher(schedule);
        if (!cron.matches()) {
            return schedule;
        }
        String expression = cron.group(1).toUpperCase(Locale.ROOT).replace('?', '*');
        String words = describeCron(MACROS.getOrDefault(expression, expression));
        return words == null ? schedule : words + Objects.toString(cron.group(2), "");
    }

    private static @Nullable String describeCron(String expression) {
        Matcher step = STEP.matcher(expression);
        if (step.matches()) {
            return describeStep(step.group(1).length() / 2, Integer.parseInt(Objects.toString(step.group(2), "1")));
        }
        Matcher hourly = HOURLY.matcher(expression);
        if (hourly.matches()) {
            return "every hour at minute " + hourly.group(1);
        }
        Matcher time = TIME_OF_DAY.matcher(expression);
        String days = time.matches() ? describeDays(time.group(4), time.group(5), time.group(6)) : null;
        return days == null
                ? null
                : days + " at "
                        + LocalTime.of(
                                Integer.parseInt(time.group(3)),
                                Integer.parseInt(time.group(2)),
                                Integer.parseInt(time.group(1)));
    }

    /** @param field 0 for seconds, 1 for minutes, 2 for hours */
    private static @Nullable String describeStep(int field, int step) {
        // Steps begin again with each minute, hour or day, so the intervals are equal only if they divide it
        boolean isRegular = (field == 2 ? 24 : 60) % step == 0;
        return isRegular ? "every " + step + List.of(" s", " min", " h").get(field) : null;
    }

    private static @Nullable String describeDays(String day, String month, String weekdays) {
        if (day.equals("*") && month.equals("*")) {
            return weekdays.equals("*") ? "every day" : describeWeekdays(weekdays);
        }
        if (!weekdays.equals("*") || !day.matches("\\d+|L") || !month.matches("\\*|\\d\\d?")) {
            return null;
        }
        return (day.equals("L") ? "on the last day" : "on day " + day) + " of "
                + (month.equals("*")
                        ? "every month"
                        : Month.of(Integer.parseInt(month)).getDisplayName(TextStyle.FULL, Locale.ENGLISH));
    }

    private static @Nullable String describeWeekdays(String field) {
        if (!field.matches("([0-7]|[A-Z]{3})([,-]([0-7]|[A-Z]{3}))*")) {
            return null;
        }
        String names = field;
        for (int number = 0; number < WEEKDAYS.size(); number++) {
            String name = WEEKDAYS.get(number);
            names = names.replace(name.toUpperCase(Locale.ROOT), name).replace(String.valueOf(number), name);
        }
        return names.contains("Sun-Sun")
                ? null
                : "every " + names.replace("-", " to ").replace(",", ", ");
    }
}
