package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.RowSnapshot.FIFTY_YEARS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.ReceivedMessage;
import io.coordination.timer.PendingTimer;
import io.coordination.timer.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** A sample of a timer that became due while no instance ran, and of one that is still pending. */
final class TimersSample {

    private static final String TOPIC = "reminders";
    private static final String PENDING_ID = "Bestellung '界' 🔑";
    private static final Instant PENDING_UNTIL = Instant.parse("2100-01-02T03:04:05.678901Z");
    private static final Reminder DUE = new Reminder("Reihe '界' 🔑");
    private static final Map<String, String> HEADERS = Map.of("tenant", "Süd", "channel", "web");

    record Reminder(String seat) {}

    private TimersSample() {}

    static void set(Product product) {
        try (ConfigurableApplicationContext application = start(product)) {
            Timers timers = application.getBean(Timers.class);
            timers.publishAfter(TOPIC, "due", DUE, Duration.ofHours(1), HEADERS);
            timers.publishAt(TOPIC, PENDING_ID, new Reminder("B-1"), PENDING_UNTIL);
        }
        new JdbcTemplate(product.database())
                .update("update coordination_outbox_timer set due_at = due_at - ? where timer_id = 'due'", FIFTY_YEARS);
    }

    static void assertFiredOrPending(Product product) {
        try (ConfigurableApplicationContext application = start(product)) {
            // The instance has not used the bean Timers yet, so only a stored row tells it to look for timers
            Listener listener = application.getBean(Listener.class);
            Await.untilAsserted(() -> assertThat(listener.received())
                    .as("fired timers")
                    .extracting(ReceivedMessage::payload, ReceivedMessage::headers)
                    .containsExactly(tuple(DUE, HEADERS)));

            Timers timers = application.getBean(Timers.class);
            assertThat(timers.cancel(TOPIC, "due"))
                    .as("the fired timer is cancelled")
                    .isFalse();
            assertThat(timers.find(TOPIC, PENDING_ID)).contains(new PendingTimer(TOPIC, PENDING_ID, PENDING_UNTIL));
            assertThat(timers.cancel(TOPIC, PENDING_ID))
                    .as("the pending timer is cancelled")
                    .isTrue();
        }
    }

    private static ConfigurableApplicationContext start(Product product) {
        return Application.start(product, "timers", List.of(Listener.class));
    }

    static class Listener {

        private final List<ReceivedMessage<Reminder>> received = new CopyOnWriteArrayList<>();

        @CausalListener(topic = TOPIC, name = "remind", oncePerApplication = true)
        public void remind(ReceivedMessage<Reminder> message) {
            received.add(message);
        }

        List<ReceivedMessage<Reminder>> received() {
            return received;
        }
    }
}
