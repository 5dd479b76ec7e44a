package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.MessageId;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import tools.jackson.databind.JsonNode;

@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "coordination.store=local",
            "coordination.messages.topics.sales.attempts=1",
            "spring.datasource.url=jdbc:h2:mem:dead-letters;DB_CLOSE_DELAY=-1",
            "management.endpoint.deadletters.access=unrestricted",
            "management.endpoints.web.exposure.include=deadletters"
        })
@Tag("integration")
class DeadLettersOverHttpTests {

    @LocalServerPort
    private int port;

    @Autowired
    private CrossInstanceSynchronizer messages;

    @Autowired
    private KeptDeadLetters deadLetters;

    @Autowired
    private MeterRegistry meters;

    @Autowired
    private Application application;

    @Test
    void deadLettersAreRedeliveredOnlyToTheFailedSubscriber() throws Exception {
        messages.publish("sales", "A-1");
        MessageId second =
                messages.publish("sales", "A-2").toCompletableFuture().join();
        await().until(() -> deadLetters.letters().size() == 2);
        assertThat(meters.get("coordination.messages.dead.letters.kept").gauge().value())
                .isEqualTo(2);

        assertThat(redeliver("""
                {"subscriber": "books"}""").path("given").asInt()).isEqualTo(2);
        await("both messages become dead letters again")
                .until(() -> deadLetters.letters().size() == 2);

        application.booksOpen = true;
        String id = deadLetters.letters().get(1).id().toString();
        assertThat(id).isNotEqualTo(second.toString());
        assertThat(redeliver("""
                {"subscriber": "books", "message": "%s"}""".formatted(id)).path("given").asInt()).isEqualTo(1);
        await().until(() -> application.booked.equals(List.of("A-2")));
        assertThat(redeliver("""
                {"subscriber": "books"}""").path("given").asInt()).isEqualTo(1);
        await().until(() -> application.booked.equals(List.of("A-2", "A-1")));

        assertThat(deadLetters.letters()).isEmpty();
        assertThat(application.displayed).containsExactly("A-1", "A-2");
        assertThat(application.auditEvents)
                .hasSize(3)
                .allSatisfy(event -> assertThat(event.getType()).isEqualTo(DeadLettersEndpoint.AUDIT_TYPE));
        assertThat(redeliver("""
                {"subscriber": "books"}""").path("outcome").asString()).contains("has no such dead letter");
    }

    private JsonNode redeliver(String body) throws Exception {
        return EndpointRequest.post(port, "deadletters", body);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {

        private final List<AuditEvent> auditEvents = new CopyOnWriteArrayList<>();
        private final List<String> booked = new CopyOnWriteArrayList<>();
        private final List<String> displayed = new CopyOnWriteArrayList<>();
        private volatile boolean booksOpen;

        @CausalListener(topic = "sales", name = "books", exactlyOnce = true)
        void book(String sale) {
            if (!booksOpen) {
                throw new IllegalStateException("the books are closed");
            }
            booked.add(sale);
        }

        @CausalListener(topic = "sales", name = "board")
        void display(String sale) {
            displayed.add(sale);
        }

        @EventListener
        void audit(AuditApplicationEvent event) {
            auditEvents.add(event.getAuditEvent());
        }
    }
}
