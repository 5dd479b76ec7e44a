package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.RowSnapshot.FIFTY_YEARS;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** A sample of two reservations, each with a reminder and an expiry. The timeouts of one reservation are due. */
final class StateTimeoutsSample {

    private static final String OVERDUE = "overdue '界' 🔑";
    private static final String OPEN = "open '界' 🔑";

    enum Status {
        RESERVED,
        PAID,
        EXPIRED
    }

    private StateTimeoutsSample() {}

    static void reserve(Product product) {
        try (ConfigurableApplicationContext application = start(product)) {
            SharedStates states = application.getBean(SharedStates.class);
            Reservations reservations = application.getBean(Reservations.class);
            states.start(reservations.definition, OVERDUE);
            states.start(reservations.definition, OPEN);
        }
        JdbcTemplate jdbc = new JdbcTemplate(product.database());
        String shift = "update coordination_outbox_timer set due_at = due_at + ? where timer_id like ?";
        jdbc.update(shift, -FIFTY_YEARS, "overdue %");
        jdbc.update(shift, FIFTY_YEARS, "open %");
    }

    static void assertExpiredOrCancelled(Product product) throws InterruptedException {
        try (ConfigurableApplicationContext application = start(product)) {
            SharedStates states = application.getBean(SharedStates.class);
            Reservations reservations = application.getBean(Reservations.class);
            Await.untilAsserted(
                    () -> assertThat(states.of(reservations.definition, OVERDUE).state())
                            .as("state after its timeouts")
                            .isEqualTo(Status.EXPIRED));
            assertThat(reservations.reminders).as("reminders").hasValue(1);

            assertThat(openTimers(product)).as("timers before the payment").hasSize(2);
            states.of(reservations.definition, OPEN).fire("pay").orThrow();
            assertThat(openTimers(product)).as("timers after the payment").isEmpty();
        }
    }

    private static List<String> openTimers(Product product) {
        return new JdbcTemplate(product.database())
                .queryForList(
                        "select timer_id from coordination_outbox_timer where timer_id like 'open %'", String.class);
    }

    private static ConfigurableApplicationContext start(Product product) {
        return Application.start(product, "state-timeouts", List.of(Reservations.class));
    }

    static class Reservations {

        final AtomicInteger reminders = new AtomicInteger();
        final StateDefinition<Status, String> definition = StateDefinition.<Status, String>named("reservation")
                .initial(Status.RESERVED)
                .transition(Status.RESERVED, Status.PAID, pay -> pay.on("pay"))
                .internal(
                        Status.RESERVED,
                        remind ->
                                remind.after(Duration.ofHours(1)).then("remind", change -> reminders.incrementAndGet()))
                .transition(Status.RESERVED, Status.EXPIRED, expire -> expire.after(Duration.ofHours(2)))
                .build();

        @Bean
        StateDefinition<Status, String> reservation() {
            return definition;
        }
    }
}
