package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.RowSnapshot.FIFTY_YEARS;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageType;
import io.coordination.timer.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A sample of an application that had neither a name, a store nor strict types. Its messages and its timer wait for
 * listeners that read them as other classes.
 */
final class OtherClassesSample {

    private static final String TOPIC = "bookings";

    /** What the error about the missing name asks for. */
    private static final String[] UPGRADE_STEP = {
        "--spring.application.name=hotel", "--coordination.jdbc.application=", "--coordination.peers.cluster=default"
    };

    record Booked(String room, int nights) {}

    record Guest(String name) {}

    record Envelope<T>(T content) {}

    record RoomView(String room) {}

    record GuestView(String name) {}

    @MessageType(formerNames = "Booked")
    record NamedRoomView(String room) {}

    @MessageType(formerNames = "Guest")
    record NamedGuestView(String name) {}

    private OtherClassesSample() {}

    static void leaveBehind(Product product) {
        start(product, List.of(Views.class)).close();
        try (ConfigurableApplicationContext application = start(product, List.of())) {
            CrossInstanceSynchronizer messages = application.getBean(CrossInstanceSynchronizer.class);
            for (Object payload : List.of(new Booked("7", 2), new Envelope<>(new Guest("Zoë")))) {
                messages.publish(TOPIC, payload).toCompletableFuture().join();
            }
            application.getBean(Timers.class).publishAfter(TOPIC, "booking", new Booked("8", 1), Duration.ofHours(1));
        }
        new JdbcTemplate(product.database())
                .update(
                        "update coordination_outbox_timer set due_at = due_at - ? where timer_id = 'booking'",
                        FIFTY_YEARS);
    }

    static void assertKeptAndHandled(Product product) {
        try (ConfigurableApplicationContext application =
                start(product, List.of(Views.class, HeadersSample.Failures.class), UPGRADE_STEP)) {
            Await.untilAsserted(() -> assertThat(
                            String.join("\n", application.getBean(HeadersSample.Failures.class).messages))
                    .as("failures of the unchanged listeners")
                    .contains("formerNames = \"Booked\"", "formerNames = \"Guest\""));
        }
        try (ConfigurableApplicationContext application = start(product, List.of(NamedViews.class), UPGRADE_STEP)) {
            Await.untilAsserted(
                    () -> assertThat(application.getBean(NamedViews.class).calls())
                            .as("calls after the classes have got the names")
                            .containsExactlyInAnyOrder(
                                    "clean 7", "clean 8", "show 7", "show 8", "bill 7", "bill 8", "greet Zoë"));
        }
    }

    private static ConfigurableApplicationContext start(Product product, List<Class<?>> sources, String... arguments) {
        Stream<String> common =
                Stream.of("--coordination.node-id=box-a", "--coordination.messages.topics.bookings.publish=durable");
        return Application.start(
                sources,
                Map.of("connections", product.connections()),
                Stream.concat(common, Stream.of(arguments)).toArray(String[]::new));
    }

    /** The listener {@code bill} declares the published class. It fails, so that its messages wait too. */
    static class Views {

        @CausalListener(topic = TOPIC, name = "clean", oncePerApplication = true)
        public void clean(RoomView view) {}

        @CausalListener(topic = TOPIC, name = "show")
        public void show(RoomView view) {}

        @CausalListener(topic = TOPIC, name = "greet", oncePerApplication = true)
        public void greet(Envelope<GuestView> envelope) {}

        @CausalListener(topic = TOPIC, name = "bill", oncePerApplication = true)
        public void bill(Booked booked) {
            throw new IllegalStateException("The till is closed");
        }
    }

    static class NamedViews {

        private final List<String> calls = new CopyOnWriteArrayList<>();

        @CausalListener(topic = TOPIC, name = "clean", oncePerApplication = true)
        public void clean(NamedRoomView view) {
            calls.add("clean " + view.room());
        }

        @CausalListener(topic = TOPIC, name = "show")
        public void show(NamedRoomView view) {
            calls.add("show " + view.room());
        }

        @CausalListener(topic = TOPIC, name = "greet", oncePerApplication = true)
        public void greet(Envelope<NamedGuestView> envelope) {
            calls.add("greet " + envelope.content().name());
        }

        @CausalListener(topic = TOPIC, name = "bill", oncePerApplication = true)
        public void bill(Booked booked) {
            calls.add("bill " + booked.room());
        }

        List<String> calls() {
            return calls;
        }
    }
}
