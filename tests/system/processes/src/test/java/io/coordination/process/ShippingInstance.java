package io.coordination.process;

import io.coordination.annotation.CausalListener;
import io.coordination.process.OrderingInstance.Order;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * An {@link OrderingInstance} that also ships and audits the orders. After one line of input, its next shipment waits
 * before the commit, and is recorded in the table {@code held}. A second line lets it continue.
 */
class ShippingInstance {

    private final JdbcTemplate jdbc;
    private final JdbcTemplate nonTransactionalJdbc;
    private final String node;
    private final Semaphore inputLines = new Semaphore(0);
    private final AtomicBoolean hasBlocked = new AtomicBoolean();

    ShippingInstance(DataSource dataSource, @Value("${coordination.node-id}") String node) {
        this.jdbc = new JdbcTemplate(dataSource);
        this.nonTransactionalJdbc = new JdbcTemplate(new DelegatingDataSource(dataSource));
        this.node = node;
    }

    public static void main(String[] arguments) throws IOException {
        ShippingInstance instance = OrderingInstance.start(arguments, OrderingInstance.class, ShippingInstance.class)
                .getBean(ShippingInstance.class);
        OrderingInstance.forEachLine(instance.inputLines::release);
    }

    @CausalListener(
            topic = OrderingInstance.TOPIC,
            name = "shipping",
            oncePerApplication = true,
            key = "#order.customer")
    void ship(Order order) {
        jdbc.update("insert into shipment (order_id, node) values (?, ?)", order.id(), node);
        if (inputLines.availablePermits() > 0 && hasBlocked.compareAndSet(false, true)) {
            nonTransactionalJdbc.update("insert into held values (?)", order.id());
            inputLines.acquireUninterruptibly(2);
        }
    }

    @CausalListener(topic = OrderingInstance.EXPIRY, name = "expire", oncePerApplication = true)
    void expire(Order order) {
        jdbc.update("insert into outcome (order_id, paid) values (?, false)", order.id());
    }

    /** Audits an order, with enough attempts to outlast a restart of the database. */
    @CausalListener(topic = OrderingInstance.TOPIC, name = "audit", attempts = 20)
    void audit(Order order) {
        jdbc.update("insert into audit (order_id) values (?)", order.id());
    }
}
