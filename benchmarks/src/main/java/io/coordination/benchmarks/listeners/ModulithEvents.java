package io.coordination.benchmarks.listeners;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.ApplicationModuleListener;

/** Spring Modulith's JDBC publication registry. Spring proxies the listener, so this class must not be final. */
class ModulithEvents implements Contender {

    private final Shipping shipping;
    private final ApplicationEventPublisher events;
    private final JdbcTemplate jdbc;

    ModulithEvents(Shipping shipping, ApplicationEventPublisher events, JdbcTemplate jdbc) {
        this.shipping = shipping;
        this.events = events;
        this.jdbc = jdbc;
    }

    @Override
    public void publish(Order order) {
        events.publishEvent(order);
    }

    @ApplicationModuleListener
    public void on(Order order) {
        shipping.ship(order);
    }

    @Override
    public boolean hasRows() {
        return !jdbc.queryForList("select 1 from event_publication limit 1").isEmpty();
    }
}
