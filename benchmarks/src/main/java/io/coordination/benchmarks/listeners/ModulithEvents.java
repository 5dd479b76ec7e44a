package io.coordination.benchmarks.listeners;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.ApplicationModuleListener;

/** Spring Modulith's JDBC publication registry. Spring proxies the listener, so this class must not be final. */
class ModulithEvents implements OrderDelivery {

    private final Shipping shipping;
    private final ApplicationEventPublisher eventPublisher;
    private final JdbcTemplate jdbc;

    ModulithEvents(Shipping shipping, ApplicationEventPublisher eventPublisher, JdbcTemplate jdbc) {
        this.shipping = shipping;
        this.eventPublisher = eventPublisher;
        this.jdbc = jdbc;
    }

    @Override
    public void publish(Order order) {
        eventPublisher.publishEvent(order);
    }

    @ApplicationModuleListener
    public void on(Order order) {
        shipping.ship(order);
    }

    @Override
    public boolean hasStoredMessages() {
        return !jdbc.queryForList("select 1 from EVENT_PUBLICATION limit 1").isEmpty();
    }
}
