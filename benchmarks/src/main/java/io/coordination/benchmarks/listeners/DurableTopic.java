package io.coordination.benchmarks.listeners;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;

/** The starter's durable topic. The listener is a separate bean, so that an instance can run without it. */
final class DurableTopic implements OrderDelivery {

    static final String NAME = "orders";

    private final CrossInstanceSynchronizer synchronizer;
    private final JdbcTemplate jdbc;

    DurableTopic(CrossInstanceSynchronizer synchronizer, JdbcTemplate jdbc) {
        this.synchronizer = synchronizer;
        this.jdbc = jdbc;
    }

    @Override
    public void publish(Order order) {
        var unused = synchronizer.publish(NAME, order);
    }

    @Override
    public boolean hasStoredMessages() {
        return Stream.of("coordination_outbox", "coordination_outbox_log", "coordination_outbox_delivery")
                .anyMatch(table -> !jdbc.queryForList("select 1 from " + table + " limit 1")
                        .isEmpty());
    }

    static class Listener {

        private final Shipping shipping;

        Listener(Shipping shipping) {
            this.shipping = shipping;
        }

        @CausalListener(topic = NAME, name = "shipping", oncePerApplication = true, key = "#order.customer")
        void on(Order order) {
            shipping.ship(order);
        }
    }
}
