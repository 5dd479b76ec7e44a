package io.coordination.job;

import io.coordination.Pause;
import io.coordination.runtime.SanitizingLogger;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The storage format of states and histories: lines of space-separated ASCII fields, with times and durations in
 * milliseconds. A later release may add lines, and may append fields to a line.
 *
 * <p>A pause is stored as a cursor. Release 0.6 reports it as ignored unless the state also has the line "paused".
 */
final class JobFormat {

    /**
     * The number of runs in a history. Lines are short enough for this many to fit into
     * {@link JobStore#HISTORY_LENGTH}.
     */
    static final int MAX_HISTORY_RUNS = 20;

    private static final int MAX_HISTORY_LINE_LENGTH = JobStore.HISTORY_LENGTH / MAX_HISTORY_RUNS;
    private static final int MAX_USER_LENGTH = 400;
    private static final String PAUSE_CURSOR = "p";
    private static final int MAX_INSTANCE_LENGTH = 70;
    private static final int MAX_FAILURE_LENGTH = 100;
    private static final Logger log = SanitizingLogger.named("io.coordination.job");

    private JobFormat() {}

    static String format(JobState state) {
        StringBuilder text = new StringBuilder(line(
                "job",
                state.lastCronTick(),
                state.lastSuccess(),
                state.failures(),
                state.wasSkipped(),
                state.heldUntil(),
                // Only earlier releases use the last field
                Instant.EPOCH));
        new TreeMap<>(state.cursors()).forEach((schedule, time) -> text.append(line("cursor", schedule, time)));
        return text + line("running", state.running()) + line("crashed", state.crashed()) + format(state.notes());
    }

    private static String format(JobNotes notes) {
        StringBuilder text = new StringBuilder();
        Pause pause = notes.pause();
        if (pause != null) {
            text.append(line("cursor", PAUSE_CURSOR + encode(pause.by(), MAX_USER_LENGTH), pause.since()));
            text.append(line("paused"));
        }
        if (!notes.lastDuration().isZero()) {
            text.append(line("duration", notes.lastDuration().toMillis()));
        }
        Optional.ofNullable(notes.lastSkip()).ifPresent(run -> text.append("skipped " + format(run)));
        Optional.ofNullable(notes.unlistedSkips()).ifPresent(run -> text.append("unlisted " + format(run)));
        return text.toString();
    }

    /** Parses a stored state. A corrupt state is treated as empty, so that the job keeps running. */
    static JobState parseState(String job, JobStore.@Nullable Row row) {
        if (row == null) {
            return JobState.EMPTY;
        }
        try {
            return parseState(row.state()
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .collect(Collectors.groupingBy(fields -> fields[0])));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | NoSuchElementException corrupt) {
            log.warn("The stored state of the job {} cannot be read and will be replaced: {}", job, corrupt.toString());
            return JobState.EMPTY;
        }
    }

    private static JobState parseState(Map<String, List<String[]>> lines) {
        String[] job = findFirstLine(lines, "job").orElseThrow();
        Map<String, Instant> cursors = new HashMap<>();
        Pause pause = null;
        for (String[] fields : lines.getOrDefault("cursor", List.of())) {
            if (fields[1].startsWith(PAUSE_CURSOR)) {
                String by = decode(fields[1].substring(PAUSE_CURSOR.length()));
                pause = new Pause(by, parseTime(fields[2]), false);
            } else {
                cursors.put(fields[1], parseTime(fields[2]));
            }
        }
        return new JobState(
                cursors,
                parseTime(job[1]),
                findFirstLine(lines, "running").map(JobFormat::parseClaim).orElse(null),
                findFirstLine(lines, "crashed").map(JobFormat::parseClaim).orElse(null),
                parseTime(job[2]),
                Integer.parseInt(job[3]),
                Boolean.parseBoolean(job[4]),
                parseTime(job[5]),
                new JobNotes(
                        pause,
                        findFirstLine(lines, "duration")
                                .map(fields -> parseDuration(fields[1]))
                                .orElse(Duration.ZERO),
                        findRun(lines, "skipped"),
                        findRun(lines, "unlisted")));
    }

    private static @Nullable JobRun findRun(Map<String, List<String[]>> lines, String kind) {
        return findFirstLine(lines, kind)
                .flatMap(fields -> parseRun(Arrays.copyOfRange(fields, 1, fields.length)))
                .orElse(null);
    }

    private static Optional<String[]> findFirstLine(Map<String, List<String[]>> lines, String kind) {
        return lines.getOrDefault(kind, List.of()).stream().findFirst();
    }

    private static String line(String kind, @Nullable Claim claim) {
        return claim == null
                ? ""
                : line(
                        kind,
                        formatTick(claim.tick()),
                        toField(claim.instance(), MAX_INSTANCE_LENGTH),
                        claim.startedAt(),
                        claim.maximumHold().toMillis(),
                        claim.owner(),
                        claim.number(),
                        claim.schedule());
    }

    private static Claim parseClaim(String[] fields) {
        return new Claim(
                fields[7],
                Long.parseLong(fields[8]),
                fields[9],
                parseTick(fields),
                fields[4],
                parseTime(fields[5]),
                parseDuration(fields[6]));
    }

    /** A message takes the room that the other fields leave in the line. */
    static String format(JobRun run) {
        String line = line(
                run.outcome(),
                formatTick(run.tick()),
                toField(run.instance(), MAX_INSTANCE_LENGTH),
                run.startedAt(),
                run.duration().toMillis(),
                toField(Objects.requireNonNullElse(run.failure(), ""), MAX_FAILURE_LENGTH));
        String fields = line.substring(0, line.length() - 1);
        if (run.skip() != null) {
            return line(fields, "", run.skip().reason(), run.skip().ticks());
        }
        return run.message() == null
                ? line
                : line(fields, encode(run.message(), MAX_HISTORY_LINE_LENGTH - line.length() - 1));
    }

    static String format(List<JobRun> runs) {
        return runs.stream().map(JobFormat::format).collect(Collectors.joining());
    }

    /**
     * Parses a history, latest run first. Skips the last line if the store has truncated it, and any lines that this
     * version cannot parse.
     */
    static List<JobRun> parseHistory(String text) {
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .flatMap(line -> parseRun(line.split(" ", -1)).stream())
                .limit(MAX_HISTORY_RUNS)
                .toList();
    }

    private static Optional<JobRun> parseRun(String[] fields) {
        try {
            return Optional.of(new JobRun(
                    parseTick(fields),
                    fields[4],
                    parseTime(fields[5]),
                    parseDuration(fields[6]),
                    JobRun.Outcome.valueOf(fields[0]),
                    fields[7].isEmpty() ? null : fields[7],
                    fields.length > 8 && !fields[8].isEmpty() ? decode(fields[8]) : null,
                    fields.length > 10 ? parseSkip(fields[9], fields[10]) : null));
        } catch (IllegalArgumentException | IndexOutOfBoundsException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns null for the fields of a later release. */
    private static JobRun.@Nullable Skip parseSkip(String reason, String ticks) {
        return Arrays.stream(JobRun.SkipReason.values())
                .filter(known -> known.name().equals(reason))
                .map(known -> new JobRun.Skip(known, Integer.parseInt(ticks)))
                .findAny()
                .orElse(null);
    }

    /** Converts the beginning of any text to a single field, which {@link #decode} restores. */
    private static String encode(String text, int maxLength) {
        StringBuilder field = new StringBuilder();
        for (int character : text.codePoints().limit(Math.max(0, maxLength)).toArray()) {
            String plain = Character.toString(character);
            boolean isSafe = character > ' ' && character <= '~' && character != '%' && character != '+';
            String encoded = isSafe ? plain : URLEncoder.encode(plain, StandardCharsets.UTF_8);
            if (field.length() + encoded.length() > maxLength) {
                break;
            }
            field.append(encoded);
        }
        return field.toString();
    }

    private static String decode(String field) {
        return URLDecoder.decode(field, StandardCharsets.UTF_8);
    }

    private static String formatTick(JobTick tick) {
        return tick.time().toEpochMilli() + " " + tick.cause() + " " + tick.attempt();
    }

    private static JobTick parseTick(String[] fields) {
        return new JobTick(parseTime(fields[1]), JobTick.Cause.valueOf(fields[2]), Integer.parseInt(fields[3]));
    }

    private static String line(Object... fields) {
        return Stream.of(fields)
                .map(field -> String.valueOf(field instanceof Instant time ? time.toEpochMilli() : field))
                .collect(Collectors.joining(" ", "", "\n"));
    }

    /**
     * Converts informational text to a single field of limited length. Keeps the end, which distinguishes instance and
     * class names.
     */
    private static String toField(String text, int maxLength) {
        return text.substring(Math.max(0, text.length() - maxLength)).replaceAll("[^!-~]", "?");
    }

    private static Instant parseTime(String millis) {
        return Instant.ofEpochMilli(Long.parseLong(millis));
    }

    private static Duration parseDuration(String millis) {
        return Duration.ofMillis(Long.parseLong(millis));
    }
}
