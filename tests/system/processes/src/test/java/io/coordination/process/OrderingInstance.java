package io.coordination.process;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.timer.Timers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A process without listeners that publishes orders while the table {@code shop} is marked as open. Some orders are
 * rolled back. Each order gets a timer, which a later transaction may cancel to pay the order.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class OrderingInstance {

    static final String TOPIC = "orders";
    static final String EXPIRY = "expiry";

    private static final Logger log = LoggerFactory.getLogger(OrderingInstance.class);
    private static final int THREADS = 2;
    private static final int PAUSE_MILLIS = 50;
    private static final int ROLLBACK_ONE_IN = 10;
    private static final int MAX_DELAY_MILLIS = 400;

    /**
     * Inserts the next order of a customer: first of those who have none from this process, then of random ones. The
     * customer's row stays locked until the commit, so the sequence is the commit order. Rows that a paused process has
     * locked are skipped.
     */
    private static final String NEXT_ORDER_SQL = """
            with next as (
                update customer set sequence = sequence + 1
                where id = (
                    select id from customer c, shop where open
                    order by exists (select from orders where customer = c.id and node = ?), random()
                    limit 1 for update of c skip locked)
                returning id, sequence)
            insert into orders (customer, sequence, node) select id, sequence, ? from next returning id, customer
            """;

    record Order(long id, int customer) {}

    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final CrossInstanceSynchronizer synchronizer;
    private final Timers timers;
    private final String node;
    private final ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(THREADS);

    OrderingInstance(
            JdbcTemplate jdbc,
            TransactionTemplate transaction,
            CrossInstanceSynchronizer synchronizer,
            Timers timers,
            @Value("${coordination.node-id}") String node) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.synchronizer = synchronizer;
        this.timers = timers;
        this.node = node;
    }

    public static void main(String[] arguments) throws IOException {
        start(arguments, OrderingInstance.class);
        forEachLine(() -> {});
    }

    static ConfigurableApplicationContext start(String[] arguments, Class<?>... sources) {
        SpringApplication application = new SpringApplication(sources);
        application.setWebApplicationType(WebApplicationType.NONE);
        return application.run(arguments);
    }

    /** Runs the action for each line of standard input, and halts when the test process has ended. */
    static void forEachLine(Runnable action) throws IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        while (input.readLine() != null) {
            action.run();
        }
        Runtime.getRuntime().halt(1);
    }

    @EventListener(ApplicationReadyEvent.class)
    void startOrdering() {
        for (int thread = 0; thread < THREADS; thread++) {
            scheduler.scheduleWithFixedDelay(this::tryPlaceOrder, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    @EventListener(ContextClosedEvent.class)
    void stopOrdering() {
        scheduler.shutdown();
    }

    private void tryPlaceOrder() {
        try {
            transaction.executeWithoutResult(this::placeOrder);
        } catch (RuntimeException e) {
            log.warn("An order failed: {}", e.toString());
        }
    }

    /** Skips an order that is not committed, because its process may be paused. */
    private void tryPay(long order) {
        if (timers.find(EXPIRY, Long.toString(order)).isPresent() && timers.cancel(EXPIRY, Long.toString(order))) {
            jdbc.update("insert into outcome (order_id, paid) values (?, true)", order);
        }
    }

    private void placeOrder(TransactionStatus status) {
        jdbc.query(NEXT_ORDER_SQL, (row, rowNumber) -> new Order(row.getLong(1), row.getInt(2)), node, node)
                .forEach(order -> {
                    synchronizer.publish(TOPIC, order);
                    timers.publishAfter(
                            EXPIRY,
                            Long.toString(order.id()),
                            order,
                            Duration.ofMillis(order.id() * 37 % MAX_DELAY_MILLIS));
                    // One order in ten is paid at once, and one never. The other payments compete with their timers.
                    tryPay(order.id() % 10 == 0 ? order.id() : order.id() - 5);
                });
        if (ThreadLocalRandom.current().nextInt(ROLLBACK_ONE_IN) == 0) {
            status.setRollbackOnly();
        }
    }
}
