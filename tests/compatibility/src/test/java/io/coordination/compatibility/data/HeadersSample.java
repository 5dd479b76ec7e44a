package io.coordination.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.ReceivedMessage;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.StoredDeadLetter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A sample of a dead letter and two waiting messages, with the headers of the application and of the starter. The types
 * of the messages have the same fields, so only their stored names tell them apart.
 */
final class HeadersSample {

    private static final String TOPIC = "orders";
    private static final String TENANT = "Süd 🔑";
    private static final Map<String, String> HEADERS = Map.of("tenant", TENANT, "channel", "web");

    // Without the header with their classes, JSON would return an Integer and a Double
    private static final Sold FAILED = new Sold("A-1", 7L);
    private static final Sold WAITING = new Sold("A-2", new BigDecimal("12.50"));

    record Sold(String seat, Object price) {}

    record Refunded(String seat, Object price) {}

    record Returned(String seat, Object price) {}

    private HeadersSample() {}

    static void leaveBehind(Product product) {
        try (ConfigurableApplicationContext application = start(product, Tenants.class, OldListeners.class)) {
            publish(application, FAILED);
            DurableListeners listeners = application.getBean(DurableListeners.class);
            Await.untilAsserted(
                    () -> assertThat(listeners.deadLetters("sell", 10)).hasSize(1));
        }
        try (ConfigurableApplicationContext application = start(product, Tenants.class)) {
            publish(application, new Refunded("A-2", 1));
            publish(application, WAITING);
        }
    }

    static void assertDelivered(Product product) {
        try (ConfigurableApplicationContext application =
                start(product, Tenants.class, NewListeners.class, Failures.class)) {
            DurableListeners listeners = application.getBean(DurableListeners.class);
            StoredDeadLetter letter = listeners.deadLetters("sell", 10).get(0);
            assertThat(letter.headers())
                    .as("headers of the dead letter")
                    .containsAllEntriesOf(HEADERS)
                    .containsEntry("coordination-key", FAILED.seat());
            assertThat(listeners.redeliver(letter.id())).isTrue();

            List<List<Object>> calls = application.getBean(NewListeners.class).calls();
            Await.untilAsserted(() -> assertThat(calls)
                    .as("payloads, headers and tenants")
                    .containsExactlyInAnyOrder(List.of(FAILED, HEADERS, TENANT), List.of(WAITING, HEADERS, TENANT)));
            // Without the stored type of the old listener, the new one would skip the refund instead of keeping it
            Await.untilAsserted(() -> assertThat(application.getBean(Failures.class).messages)
                    .as("failures of the listener whose type has changed")
                    .singleElement()
                    .asString()
                    .contains("Refunded"));
        }
    }

    private static void publish(ConfigurableApplicationContext application, Object payload) {
        CrossInstanceSynchronizer messages = application.getBean(CrossInstanceSynchronizer.class);
        PublishOptions options = PublishOptions.defaults().withHeader("channel", "web");
        Tenants.runAs(
                TENANT,
                () -> messages.publish(TOPIC, payload, options)
                        .toCompletableFuture()
                        .join());
    }

    private static ConfigurableApplicationContext start(Product product, Class<?>... sources) {
        return Application.start(
                product, "headers", List.of(sources), "--coordination.messages.topics.orders.publish=durable");
    }

    static class Failures implements MessageObserver {

        final List<String> messages = new CopyOnWriteArrayList<>();

        @Override
        public void failed(String subscriber, MessageId id, int attempt, Duration duration, Throwable cause) {
            messages.add(cause.getMessage());
        }
    }

    static class OldListeners {

        @CausalListener(topic = TOPIC, name = "sell", oncePerApplication = true, key = "#sold.seat", attempts = 1)
        public void sell(Sold sold) {
            throw new IllegalStateException("No room for " + sold.seat());
        }

        @CausalListener(topic = TOPIC, name = "refund", oncePerApplication = true)
        public void refund(Refunded refunded) {}
    }

    static class NewListeners {

        private final List<List<Object>> calls = new CopyOnWriteArrayList<>();

        @CausalListener(topic = TOPIC, name = "sell", oncePerApplication = true, key = "#message.payload.seat")
        public void sell(ReceivedMessage<Sold> message) {
            calls.add(List.of(message.payload(), message.headers(), Tenants.current()));
        }

        @CausalListener(topic = TOPIC, name = "refund", oncePerApplication = true)
        public void refund(Returned returned) {}

        List<List<Object>> calls() {
            return calls;
        }
    }
}
