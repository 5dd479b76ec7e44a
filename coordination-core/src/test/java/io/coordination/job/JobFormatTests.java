package io.coordination.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coordination.Pause;
import io.coordination.job.JobRun.Outcome;
import io.coordination.job.JobStore.Row;
import io.coordination.job.JobTick.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobFormatTests {

    private static final String STORED_STATE = """
            job 1000 2000 3 true 4000 5000
            cursor c1f 6000
            running 7000 CATCH_UP 2 node-a 8000 600000 owner 9 c1f
            """;
    private static final String STORED_RUN = "FAILED 7000 MANUAL 1 node-a 8000 250 java.io.IOException\n";

    private final Random random = new Random(1);

    @Test
    void stateRoundTripsThroughText() {
        for (int i = 0; i < 500; i++) {
            JobState state = randomState();
            assertThat(parseState(JobFormat.format(state))).isEqualTo(state);
        }
    }

    @Test
    void storedFormatIsStillParsedCorrectly() {
        JobTick tick = new JobTick(at(7000), Cause.CATCH_UP, 2);
        Claim running = new Claim("owner", 9, "c1f", tick, "node-a", at(8000), Duration.ofMinutes(10));

        assertThat(parseState(STORED_STATE))
                .isEqualTo(new JobState(
                        Map.of("c1f", at(6000)), at(1000), running, null, at(2000), 3, true, at(4000), JobNotes.EMPTY));
        assertThat(JobFormat.parseHistory(STORED_RUN))
                .containsExactly(new JobRun(
                        new JobTick(at(7000), Cause.MANUAL, 1),
                        "node-a",
                        at(8000),
                        Duration.ofMillis(250),
                        Outcome.FAILED,
                        "java.io.IOException"));
    }

    @Test
    void unknownLinesAndFieldsAreIgnored() {
        assertThat(parseState("paused true\n" + STORED_STATE.replace("\n", " more\n")))
                .isEqualTo(parseState(STORED_STATE));
        assertThat(JobFormat.parseHistory(
                        STORED_RUN.replace("FAILED", "POSTPONED") + STORED_RUN.replace("\n", "  more more more\n")))
                .isEqualTo(JobFormat.parseHistory(STORED_RUN));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n",
                "job",
                "cursor c1f 6000\n",
                "job x 0 0 false 0 0\n",
                STORED_STATE + "crashed 1 SOON 1\n"
            })
    void corruptStateIsTreatedAsEmpty(String text) {
        assertThat(parseState(text)).isEqualTo(JobState.EMPTY);
    }

    @Test
    void readerNeverThrowsOnCorruptText() {
        List<String> corruptions = List.of("", " ", "\n", "-", "x", "\0", "ü", "9999999999999", "99999999999999999999");
        for (int i = 0; i < 100; i++) {
            StringBuilder text = new StringBuilder(STORED_STATE + STORED_RUN);
            int at = random.nextInt(text.length());
            text.replace(at, at + random.nextInt(8), corruptions.get(i % corruptions.size()));

            assertThatCode(() -> List.of(parseState(text.toString()), JobFormat.parseHistory(text.toString())))
                    .as("%s", text)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void historyKeepsTheFirstTwentyRuns() {
        List<JobRun> runs = Stream.generate(this::randomRun).limit(25).toList();

        assertThat(JobFormat.parseHistory(text(runs))).isEqualTo(runs.subList(0, 20));
    }

    @Test
    void truncatedHistoryKeepsCompleteLines() {
        List<JobRun> runs = Stream.generate(this::randomRun).limit(3).toList();
        String text = text(runs);

        for (int length = 0; length <= text.length(); length++) {
            String truncated = text.substring(0, length);
            int lines = (int)
                    truncated.chars().filter(character -> character == '\n').count();
            assertThat(JobFormat.parseHistory(truncated)).isEqualTo(runs.subList(0, lines));
        }
    }

    @Test
    void twentyMaximumLengthLinesFitIntoHistory() {
        Instant farFuture = Instant.parse("2250-01-01T00:00:00Z");
        JobTick tick = new JobTick(farFuture, Cause.CATCH_UP, JobSettings.MAXIMUM_RETRIES + 1);

        for (Outcome outcome : Outcome.values()) {
            JobRun run = new JobRun(tick, "n".repeat(999), farFuture, Duration.ofDays(3_650), outcome, "E".repeat(999));
            assertThat(JobFormat.format(run).repeat(20)).hasSizeLessThanOrEqualTo(JobStore.HISTORY_LENGTH);
        }
    }

    @Test
    void namesAreSanitizedAndTruncatedAtTheStart() {
        JobRun run =
                new JobRun(randomTick(), "n".repeat(99) + "a b\nü-7", at(0), Duration.ZERO, Outcome.FAILED, "Größe");

        assertThat(JobFormat.parseHistory(JobFormat.format(run)))
                .singleElement()
                .satisfies(parsed -> {
                    assertThat(parsed.instance()).endsWith("na?b??-7");
                    assertThat(parsed.failure()).isEqualTo("Gr??e");
                });
    }

    private static JobState parseState(String text) {
        return JobFormat.parseState("invoices", new Row(1, text));
    }

    private static String text(List<JobRun> runs) {
        return runs.stream().map(JobFormat::format).collect(Collectors.joining());
    }

    private JobState randomState() {
        Map<String, Instant> cursors = new HashMap<>();
        random.ints(random.nextInt(4)).forEach(id -> cursors.put("c" + Integer.toHexString(id) + "+", randomTime()));
        return new JobState(
                cursors,
                randomTime(),
                random.nextBoolean() ? randomClaim() : null,
                random.nextBoolean() ? randomClaim() : null,
                randomTime(),
                random.nextInt(1_000),
                random.nextBoolean(),
                randomTime(),
                new JobNotes(
                        random.nextBoolean()
                                ? new Pause("Zoë + 100% \n" + random.nextInt(), randomTime(), false)
                                : null,
                        randomDuration(),
                        random.nextBoolean() ? randomRun() : null,
                        random.nextBoolean() ? randomRun() : null));
    }

    private Claim randomClaim() {
        String schedule = random.nextBoolean() ? Claim.NO_SCHEDULE : "r1f";
        return new Claim(
                "o" + random.nextLong(),
                random.nextLong(),
                schedule,
                randomTick(),
                "node-a",
                randomTime(),
                randomDuration());
    }

    private JobRun randomRun() {
        Outcome outcome = randomElement(Outcome.values());
        JobRun run = new JobRun(
                randomTick(), "node-b", randomTime(), randomDuration(), outcome, random.nextBoolean() ? "a.B$C" : null);
        return outcome == Outcome.SKIPPED
                ? run.withSkip(randomElement(JobRun.SkipReason.values()), random.nextInt(1, 1_000))
                : run.withMessage(random.nextBoolean() ? "Grüße 😀\r\n1 + 1 = 100%" : null);
    }

    @Test
    void longMessageLeavesRoomForTwentyRuns() {
        JobRun run = new JobRun(randomTick(), "node-b", randomTime(), randomDuration(), Outcome.FAILED, "a.B")
                .withMessage("é😀 x".repeat(1_000));

        String line = JobFormat.format(run);

        assertThat(line).hasSizeBetween(230, JobStore.HISTORY_LENGTH / 20).matches("[ -~]+\n");
        assertThat(run.message()).startsWith(JobFormat.parseHistory(line).get(0).message());
    }

    private <T> T randomElement(T[] values) {
        return values[random.nextInt(values.length)];
    }

    private JobTick randomTick() {
        return new JobTick(randomTime(), randomElement(Cause.values()), random.nextInt(1, 102));
    }

    private Duration randomDuration() {
        return Duration.ofMillis(random.nextLong(10_000_000_000L));
    }

    private Instant randomTime() {
        return at(random.nextLong(4_000_000_000_000L));
    }

    private static Instant at(long millis) {
        return Instant.ofEpochMilli(millis);
    }
}
