package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.RowSnapshot.FIFTY_YEARS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.StoredDeadLetter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A sample of a message during which three processes were killed in turn. A listener that runs on each instance counts
 * only the last two, because it marks only the messages that it finds waiting at its start.
 */
final class CrashesSample {

    private static final String TOPIC = "uploads";
    private static final int CRASHES = 3;

    private CrashesSample() {}

    static void crash(Product product) {
        JdbcTemplate jdbc = new JdbcTemplate(product.database());
        for (int crash = 0; crash < CRASHES; crash++) {
            RowSnapshot rowsWhenKilled;
            try (ConfigurableApplicationContext application = start(product, 25)) {
                if (crash == 0) {
                    application
                            .getBean(CrossInstanceSynchronizer.class)
                            .publish(TOPIC, "huge.png")
                            .toCompletableFuture()
                            .join();
                }
                rowsWhenKilled = snapshotDuringCalls(product, application.getBean(Listeners.class));
            }
            rowsWhenKilled.restore();
            // The leases on the keys have expired, and the killed process has long been silent
            jdbc.update(
                    "update coordination_outbox_key set due_at = due_at - ? where listener_id in (select id from coordination_outbox_cursor where topic = ?)",
                    FIFTY_YEARS,
                    TOPIC);
            jdbc.update(
                    "update coordination_outbox_cursor set seen_at = seen_at - ? where topic = ? and kind in ('READER', 'WORKER', 'PAUSABLE')",
                    FIFTY_YEARS,
                    TOPIC);
        }
    }

    private static RowSnapshot snapshotDuringCalls(Product product, Listeners listeners) {
        try {
            Await.untilAsserted(() -> assertThat(listeners.calls()).isEqualTo(2));
            return new RowSnapshot(
                    product.database(),
                    "coordination_outbox_log",
                    "coordination_outbox_cursor",
                    "coordination_outbox_delivery",
                    "coordination_outbox_key");
        } finally {
            listeners.unblock();
        }
    }

    static void assertGivenUp(Product product) {
        try (ConfigurableApplicationContext application = start(product, 2)) {
            application.getBean(Listeners.class).unblock();
            DurableListeners listeners = application.getBean(DurableListeners.class);
            Await.untilAsserted(() -> assertThat(listeners.deadLetters(null, 10))
                    .as("dead letters")
                    .extracting(StoredDeadLetter::listener, StoredDeadLetter::attempts)
                    .containsExactlyInAnyOrder(tuple("resize", CRASHES), tuple("preview", CRASHES - 1)));
        }
    }

    private static ConfigurableApplicationContext start(Product product, int attempts) {
        return Application.start(
                product, "crashes", List.of(Listeners.class), "--coordination.messages.attempts=" + attempts);
    }

    static class Listeners {

        private final AtomicInteger calls = new AtomicInteger();
        private final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();

        @CausalListener(topic = TOPIC, name = "resize", oncePerApplication = true)
        public void resize(String file) {
            block();
        }

        @CausalListener(topic = TOPIC, name = "preview")
        public void preview(String file) {
            block();
        }

        private void block() {
            calls.incrementAndGet();
            unblocked.join();
        }

        void unblock() {
            unblocked.complete(true);
        }

        int calls() {
            return calls.get();
        }
    }
}
