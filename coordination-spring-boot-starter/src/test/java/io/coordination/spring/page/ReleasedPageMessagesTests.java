package io.coordination.spring.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.PayloadCodec;
import io.coordination.spring.FakeChannel;
import io.coordination.spring.actuate.JobsReport;
import io.coordination.spring.actuate.JobsReport.JobRow;
import io.coordination.spring.actuate.JobsReport.RunRow;
import io.coordination.spring.actuate.PauseRow;
import io.coordination.spring.internal.monitoring.MessageContent;
import io.coordination.spring.message.JsonLibrary;
import io.coordination.spring.page.Activity.Contention;
import io.coordination.spring.page.Activity.Counts;
import io.coordination.spring.page.Activity.Gauges;
import io.coordination.spring.page.Activity.Step;
import io.coordination.spring.page.Request.Response;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.spring.page.Snapshot.Caller;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.skyscreamer.jsonassert.JSONAssert;
import org.skyscreamer.jsonassert.JSONCompareMode;
import org.springframework.core.io.ClassPathResource;

/**
 * Tests the JSON that the pages of two instances exchange. Each line of the resource files has the name of a message, and
 * the JSON that release 0.3 or 0.4 wrote for it. A later release may add fields.
 */
class ReleasedPageMessagesTests {

    private static final PayloadCodec CODEC = JsonLibrary.JACKSON_3.internalCodec();
    private static final Action ACTION = new Action("run-job", "box-a", "billing [Süd]", "secret");
    private static final String JOBS_REQUEST_HEX =
            "789cab562a4e4d2c4ace50b25252d2514a2c4fcc2c494d51b28a8e0572924b32f3f394acf24a737274944a8b538b208ab2f293808ca4cc9c9cccbc7485e8e0c37b5262956a016022181a";

    private static final Map<String, Object> SAMPLES = Map.of(
            "snapshot request",
            Request.forSnapshot("seat", Set.of("seat\nA-12")),
            "jobs request",
            Request.forJobs("billing [Süd]"),
            "action request",
            Request.forAction(ACTION, "operator"),
            "snapshot response",
            new Response(snapshot(), null, null),
            "jobs response",
            new Response(null, null, jobs()),
            "search response",
            new Response(snapshotWithCachesAndMatches(), null, null),
            "paused job response",
            new Response(null, null, pausedJob()),
            "action response",
            new Response(null, "The job was started.", null));

    static final Set<String> NAMES = SAMPLES.keySet();

    @ParameterizedTest
    @FieldSource("NAMES")
    void releasedMessageIsRead(String name) throws Exception {
        Object expected = SAMPLES.get(name);

        assertThat(CODEC.read(released(name).getBytes(UTF_8), expected.getClass()))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @FieldSource("NAMES")
    void messageHasAllReleasedFields(String name) throws Exception {
        String written = new String(CODEC.write(SAMPLES.get(name)), UTF_8);

        JSONAssert.assertEquals(name, released(name), written, JSONCompareMode.STRICT_ORDER);
    }

    /** A body has the request number, 1 for a response, and the length and bytes of the compressed JSON. */
    @Test
    @Timeout(60)
    void releasedRequestGetsResponse() throws Exception {
        FakeChannel channel = new FakeChannel();
        var unused = new InstanceRequests(channel, CODEC, null, null, null);

        channel.deliver("page", "0e" + "00" + "4a" + JOBS_REQUEST_HEX);

        String response = channel.takeSent("page");
        byte[] compressed = HexFormat.of().parseHex(response.substring(6));
        assertThat(response).startsWith("0e" + "01" + HexFormat.of().toHexDigits((byte) compressed.length));
        byte[] json = new InflaterInputStream(new ByteArrayInputStream(compressed)).readAllBytes();
        assertThat(CODEC.read(json, Response.class)).isEqualTo(new Response(null, null, null));
    }

    @Test
    void actionsKeepTheirReleasedNames() {
        assertThat(String.join(
                        " ",
                        Action.RELEASE,
                        Action.STEP_DOWN,
                        Action.REDELIVER_IN_MEMORY,
                        Action.RETRY_IN_MEMORY_ROLLBACK,
                        Action.REDELIVER,
                        Action.REDELIVER_ALL,
                        Action.DISCARD,
                        Action.DISCARD_ALL,
                        Action.RETIRE,
                        Action.RETRY_ROLLBACK,
                        Action.RESOLVE,
                        Action.RUN_JOB,
                        Action.PAUSE_JOB,
                        Action.RESUME_JOB,
                        Action.PAUSE_LISTENER,
                        Action.RESUME_LISTENER,
                        Action.FIRE_TIMER,
                        Action.CANCEL_TIMER))
                .isEqualTo("release step-down give-again undo-again redeliver redeliver-all discard discard-all"
                        + " retire retry-rollback resolve run-job pause-job resume-job pause-listener resume-listener"
                        + " fire-timer cancel-timer");
    }

    private static String released(String name) throws IOException {
        return Stream.concat(linesOf("format-3.txt"), linesOf("format-4.txt"))
                .filter(line -> line.startsWith(name + ": "))
                .findFirst()
                .orElseThrow()
                .substring(name.length() + 2);
    }

    private static Stream<String> linesOf(String file) throws IOException {
        return new ClassPathResource(file, ReleasedPageMessagesTests.class)
                .getContentAsString(UTF_8)
                .lines();
    }

    private static Snapshot snapshotWithCachesAndMatches() {
        MessageContent content = new MessageContent("A-12", "Sold", "{\"seat\":12}", "{tenant=Süd}");
        Snapshot.Matches matches = new Snapshot.Matches(
                List.of(new Snapshot.EndedLock("box-a", "seat", "A-12", "2026-07-02T10:00:00Z", 40, "released")),
                List.of(new Snapshot.Operation(
                        "box-a", "charge", "A-12", "failed", null, 250, null, "charge:7", "Offline")),
                List.of(new Snapshot.DeadLetterRow("box-a", "mails", "sales", "box-b/1#4", "No address", content)),
                List.of(new Snapshot.Event("box-a", 900, "The lease on A-12 was lost.")));
        return new Snapshot(
                "box-a",
                "1.5",
                null,
                0,
                0,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null,
                null,
                null,
                List.of(new Snapshot.CacheRow("box-a", "prices", 1, 2, 3, Map.of("too-many-keys", 4L))),
                matches);
    }

    private static JobsReport pausedJob() {
        Instant tick = Instant.parse("2026-07-02T10:00:00Z");
        Duration hour = Duration.ofHours(1);
        RunRow running = new RunRow(tick, "manual", 1, "box-a", tick, hour, "running", null);
        RunRow failed = new RunRow(tick, "schedule", 1, "box-b", tick, hour, "failed", "Error", "Offline", null, null);
        RunRow skipped =
                new RunRow(tick, "schedule", 1, "box-b", tick, Duration.ZERO, "skipped", null, null, "no-thread", 3);
        PauseRow pause = new PauseRow("Zoë", tick.plusSeconds(1), true);
        JobRow job = new JobRow(
                "billing", List.of(), running, failed, null, null, 1, false, false, null, running, skipped, pause);
        return new JobsReport(1, List.of(job), null, tick, null);
    }

    private static Snapshot snapshot() {
        Caller holder = new Caller("box-a", "http-1", 9, 6_000, "Payments.charge", "Shop.sell", List.of("Shop:12"));
        Caller waiter = new Caller("box-a", "http-2", 10, 400, null, null, List.of());
        return new Snapshot(
                "box-a",
                "1.4",
                "secret",
                1,
                2,
                List.of(new Snapshot.Link("box-b", true, "slow", "through the store")),
                List.of(new Snapshot.Lock("seat", "A-12", holder, "5", "box-a", 2, List.of(waiter), List.of("taken"))),
                List.of(new Snapshot.Permits("exports", "Süd", 5, 4, 3)),
                List.of(new Snapshot.Leader("box-a", "expiry", "17", 8_000, ACTION)),
                List.of(new Snapshot.Operation(
                        "box-a", "charge", "order-7", "running", null, 250, "worker-1", null, null)),
                List.of(new Snapshot.State("box-a", "order", "PAID", 6)),
                List.of(new Snapshot.DeadLetterRow("box-a", "mails", "sales", "box-b/1#4", "No address", null)),
                List.of(new Snapshot.Event("box-a", 900, "A link has opened.")),
                List.of(new Snapshot.Problem(
                        "job", "It is overdue.", "Run it.", Map.of("Job", "billing"), ACTION, "POST")),
                11L,
                "5d41402a",
                new Activity(
                        List.of(
                                new Step(1.5, new Counts(2, 3, 4), new Gauges(5, 6, 7, 8L)),
                                new Step(0, Counts.ZERO, Gauges.ZERO)),
                        new Gauges(9, 10, 11, 12L),
                        List.of(new Contention("seat", "A-12", 13, 14, 15, 16))),
                null,
                null);
    }

    private static JobsReport jobs() {
        Instant tick = Instant.parse("2026-07-02T10:00:00Z");
        RunRow running =
                new RunRow(tick, "catch-up", 2, "box-a", tick.plusMillis(5), Duration.ofSeconds(3), "running", null);
        RunRow failed =
                new RunRow(tick, "schedule", 1, "box-b", tick.plusMillis(1), Duration.ofMillis(2), "failed", "Error");
        JobRow job = new JobRow(
                "billing [Süd]",
                List.of("cron 0 0 * * * *"),
                running,
                failed,
                tick.plusSeconds(3_600),
                tick.minusSeconds(3_600),
                3,
                false,
                true,
                List.of(failed));
        return new JobsReport(4, List.of(job), "The table is missing.", tick.plusSeconds(4), "The store is slow.");
    }
}
