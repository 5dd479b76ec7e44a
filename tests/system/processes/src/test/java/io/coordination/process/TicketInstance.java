package io.coordination.process;

import io.coordination.process.TicketSales.Order;
import io.coordination.process.TicketSales.Receipt;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * A process that sells tickets over HTTP. The property {@code spring.main.sources} names the {@link TicketSales} class
 * to use.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class TicketInstance {

    /** The request that returns the number of purchases in progress. */
    static final String RUNNING_COUNT_REQUEST = "running";

    private static final Logger log = LoggerFactory.getLogger(TicketInstance.class);

    enum PurchaseMode {
        IN_ONE_TRANSACTION,
        WITH_LOCK,
        IN_STEPS
    }

    private final TicketSales sales;
    private final AtomicInteger runningPurchases = new AtomicInteger();

    TicketInstance(TicketSales sales) {
        this.sales = sales;
    }

    public static void main(String[] arguments) throws IOException {
        ConfigurableApplicationContext application = OrderingInstance.start(arguments, TicketInstance.class);
        int port = application.getEnvironment().getRequiredProperty("tickets.port", Integer.class);
        Http.serve(port, application.getBean(TicketInstance.class)::handle);
        OrderingInstance.forEachLine(() -> {});
    }

    private String handle(List<String> request) throws InterruptedException {
        if (request.get(0).equals(RUNNING_COUNT_REQUEST)) {
            return runningPurchases.toString();
        }
        runningPurchases.incrementAndGet();
        try {
            return sell(PurchaseMode.valueOf(request.get(0)), new Order(request.get(1), request.get(2)))
                    .payment();
        } catch (RuntimeException e) {
            log.info("The purchase {} failed: {}", request, e.toString());
            throw e;
        } finally {
            runningPurchases.decrementAndGet();
        }
    }

    private Receipt sell(PurchaseMode mode, Order order) throws InterruptedException {
        return switch (mode) {
            case IN_ONE_TRANSACTION -> sales.sell(order);
            case WITH_LOCK -> sales.sellSeat(order);
            case IN_STEPS -> sales.sellInSteps(order);
        };
    }
}
