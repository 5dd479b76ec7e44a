package io.coordination.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Pause;
import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.durable.DurableListeners;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A sample of a paused listener with one waiting message. On PostgreSQL, its topic also has the rows of the kind
 * {@code FLOOR}, which must not hide that message.
 */
final class PausedListenerSample {

    private static final String TOPIC = "tickets";
    private static final String LISTENER = "printer";
    private static final String OPERATOR = "Zoë '界'";

    private PausedListenerSample() {}

    static void pause(Product product) throws SQLException {
        start(product).close();
        // Only a topic that has had hundreds of messages gets floors
        JdbcTemplate jdbc = new JdbcTemplate(product.database());
        jdbc.update(
                "update coordination_outbox_cursor set log_position = 1000 where topic = ? and kind in ('START', 'HEAD', 'ONCE')",
                TOPIC);
        try (ConfigurableApplicationContext application = start(product)) {
            application.getBean(DurableListeners.class).pause(LISTENER, OPERATOR);
            application
                    .getBean(CrossInstanceSynchronizer.class)
                    .publish(TOPIC, "A-12")
                    .toCompletableFuture()
                    .join();
            if (Tables.vendorOf(product.database()).equals("postgresql")) {
                String kinds = "select kind from coordination_outbox_cursor where topic = ?";
                Await.untilAsserted(() -> assertThat(jdbc.queryForList(kinds, String.class, TOPIC))
                        .contains("FLOOR"));
            }
        }
    }

    static void assertResumed(Product product) {
        try (ConfigurableApplicationContext application = start(product)) {
            DurableListeners listeners = application.getBean(DurableListeners.class);
            Printer printer = application.getBean(Printer.class);
            assertThat(listeners.backlogs()).singleElement().satisfies(backlog -> {
                assertThat(backlog.pause())
                        .as("pause")
                        .isNotNull()
                        .extracting(Pause::by, Pause::isIgnored)
                        .containsExactly(OPERATOR, false);
                assertThat(backlog.messages()).as("waiting messages").isEqualTo(1);
            });
            assertThat(printer.printed()).as("messages during the pause").isEmpty();

            listeners.resume(LISTENER);

            Await.untilAsserted(() ->
                    assertThat(printer.printed()).as("messages after the pause").containsExactly("A-12"));
        }
    }

    private static ConfigurableApplicationContext start(Product product) {
        return Application.start(product, "paused-listener", List.of(Printer.class));
    }

    static class Printer {

        private final List<String> printed = new CopyOnWriteArrayList<>();

        @CausalListener(topic = TOPIC, name = LISTENER, oncePerApplication = true)
        public void print(String seat) {
            printed.add(seat);
        }

        List<String> printed() {
            return printed;
        }
    }
}
