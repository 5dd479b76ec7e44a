package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.DeadLetter;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageObserver.MessagesSkipped;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.MessagesStatus.HeldBack;
import io.coordination.causal.MessagesStatus.MemberProgress;
import io.coordination.causal.MessagesStatus.State;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.VectorClock;
import io.coordination.channel.Body;
import io.coordination.spring.message.FakeSynchronizer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(120)
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "coordination.store=local",
            "management.endpoints.web.exposure.include=coordination,health",
            "management.endpoint.health.show-details=always"
        })
@Tag("integration")
class MessagesOverHttpTests {

    private static final ProcessId SELF = new ProcessId("box-a", 17);
    private static final ProcessId BOX_B = new ProcessId("box-b", 18);
    private static final ProcessId BOX_C = new ProcessId("box-c", 19);

    private final HttpClient http = HttpClient.newHttpClient();

    @LocalServerPort
    private int port;

    @Autowired
    private FakeSynchronizer synchronizer;

    @Autowired
    private MessageHistory history;

    @BeforeEach
    void joinCluster() {
        synchronizer.setStatus(status(State.JOINED, new MemberProgress(BOX_B, true, true, 1, 2)));
    }

    @Test
    void endpointReportsProgressAndHeldBackMessages() throws Exception {
        JsonNode section = messages("");

        assertThat(section.propertyNames())
                .containsExactly(
                        "process",
                        "state",
                        "clock",
                        "now",
                        "members",
                        "subscribers",
                        "heldBack",
                        "deadLetters",
                        "skipped");
        assertThat(section.path("process").asString()).isEqualTo("box-a/17");
        assertThat(section.path("state").asString()).isEqualTo("joined");
        assertThat(section.path("clock")).hasToString("{\"box-a/17\":8,\"box-b/18\":1}");
        assertThat(section.path("now"))
                .hasToString("{\"unhandled\":3,\"heldBack\":6,\"bufferedBytes\":512,\"keptBytes\":1024}");
        assertThat(section.path("members"))
                .hasToString("[{\"process\":\"box-b/18\",\"linked\":true,\"waitedFor\":true,\"undelivered\":1,"
                        + "\"unhandled\":2}]");
        assertThat(section.path("subscribers").path(0))
                .hasToString("{\"name\":\"board\",\"topic\":\"seats\",\"waiting\":4,\"running\":1,\"attempt\":2}");
        assertThat(section.path("heldBack"))
                .hasToString("[{\"message\":\"box-b/18#3\",\"waitsFor\":\"box-c/19#7\",\"since\":\"PT4S\"}]");
    }

    @Test
    void endpointReportsDeadLettersAndSkippedMessages() throws Exception {
        Exception cause = new IllegalStateException("no such seat");
        Body payload = Body.of(new byte[] {1, 2, 3});
        history.deadLetter(new DeadLetter("board", "seats", new MessageId(BOX_B, 4), payload, 5, cause));
        history.skipped(new MessagesSkipped(BOX_C, 2, 6, false));

        JsonNode section = messages("?name=seats");

        JsonNode letter = section.path("deadLetters").path(0);
        assertThat(letter.propertyNames())
                .containsExactly("subscriber", "topic", "message", "attempts", "failure", "at");
        assertThat(letter.path("message").asString()).isEqualTo("box-b/18#4");
        assertThat(letter.path("failure").asString()).isEqualTo("java.lang.IllegalStateException: no such seat");
        assertThat(Instant.parse(letter.path("at").asString())).isBeforeOrEqualTo(Instant.now());
        JsonNode gap = section.path("skipped").path(0);
        assertThat(gap.propertyNames()).containsExactly("sender", "first", "last", "handledByOthers", "at");
        assertThat(gap.path("sender").asString()).isEqualTo("box-c/19");
        assertThat(messages("?name=prices").path("deadLetters").size()).isZero();
        assertThat(messages("?name=board").path("deadLetters").size()).isEqualTo(1);
    }

    @Test
    void nameAndLimitFilterRows() throws Exception {
        assertThat(messages("?name=mailer").path("subscribers").size()).isEqualTo(1);
        assertThat(messages("?name=seats").path("subscribers").size()).isEqualTo(2);
        assertThat(messages("?limit=1").path("subscribers").size()).isEqualTo(1);
    }

    @Test
    void healthDescribesMessagingStateAndStaysUp() throws Exception {
        assertThat(health()).isEqualTo("joined");

        synchronizer.setStatus(FakeSynchronizer.emptyStatus(State.JOINING));
        assertThat(health()).startsWith("joining: it is finding its starting position");

        synchronizer.setStatus(FakeSynchronizer.emptyStatus(State.RESYNCING));
        assertThat(health()).startsWith("resyncing: it has missed messages that are no longer kept");

        synchronizer.setStatus(status(State.JOINED, new MemberProgress(BOX_C, true, false, 5, 5)));
        assertThat(health())
                .isEqualTo("joined; no longer waits for box-c/19, which was unreachable or behind for too long");
    }

    private static MessagesStatus status(State state, MemberProgress member) {
        return new MessagesStatus(
                SELF,
                state,
                VectorClock.of(Map.of(SELF.toString(), 8L, BOX_B.toString(), 1L)),
                List.of(member),
                List.of(
                        new SubscriberProgress("board", "seats", 4, 1, 2),
                        new SubscriberProgress("mailer", "seats", 0, 0, 0)),
                List.of(new HeldBack(new MessageId(BOX_B, 3), new MessageId(BOX_C, 7), Duration.ofSeconds(4))),
                6,
                512,
                3,
                1_024);
    }

    private JsonNode messages(String query) throws Exception {
        return get("/actuator/coordination" + query).path("messages");
    }

    private String health() throws Exception {
        JsonNode coordination = get("/actuator/health").path("components").path("coordination");
        assertThat(coordination.path("status").asString()).isEqualTo("UP");
        return coordination.path("details").path("messages").asString();
    }

    private JsonNode get(String path) throws Exception {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {

        @Bean
        FakeSynchronizer synchronizer() {
            return new FakeSynchronizer();
        }
    }
}
