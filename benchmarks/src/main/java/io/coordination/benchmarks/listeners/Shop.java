package io.coordination.benchmarks.listeners;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.stores.Instance;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** The application for one of the compared implementations, with methods that generate order load. Not thread-safe. */
final class Shop {

    /** Gives each order its own key. */
    static final LongUnaryOperator UNIQUE_KEYS = id -> id;

    private static final String INSERT_ORDER = "insert into orders (id, address) values (?, '1 Main Street')";

    /** Orders per second, both measured from the start of the trial. */
    record Rates(double published, double handled) {}

    private final OrderDelivery delivery;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transactionTemplate;
    private final Shipping shipping;
    private final int publishers;
    private final LongConsumer orderWriter;
    private final AtomicLong lastId = new AtomicLong();

    Shop(Instance publisher, Instance listener, int publishers) {
        this(
                publisher,
                listener,
                publishers,
                id -> publisher.bean(JdbcTemplate.class).update(INSERT_ORDER, id));
    }

    /** @param orderWriter writes the order with the given id in the publisher's transaction */
    Shop(Instance publisher, Instance listener, int publishers, LongConsumer orderWriter) {
        this.orderWriter = orderWriter;
        this.delivery = publisher.bean(OrderDelivery.class);
        this.jdbc = publisher.bean(JdbcTemplate.class);
        this.transactionTemplate = publisher.bean(TransactionTemplate.class);
        this.shipping = listener.bean(Shipping.class);
        this.publishers = publishers;
    }

    /**
     * Publishes all orders in a few transactions that commit together, so that no implementation gets a head start.
     *
     * @param keyOfOrder maps an order id to its key
     * @return orders per second, measured from those commits to the handler's last commit
     */
    double handleBacklog(Handler handler, int orders, LongUnaryOperator keyOfOrder)
            throws InterruptedException, ExecutionException {
        shipping.setHandler(handler);
        int ordersPerPublisher = orders / publishers;
        Phaser allWritten = new Phaser(publishers);
        AtomicLong start = new AtomicLong(Long.MAX_VALUE);
        runOnAllPublishers(() -> transactionTemplate.executeWithoutResult(status -> {
            try {
                long first = lastId.getAndAdd(ordersPerPublisher) + 1;
                List<Long> ids = LongStream.range(first, first + ordersPerPublisher)
                        .boxed()
                        .toList();
                jdbc.batchUpdate(
                        INSERT_ORDER, ids.stream().map(id -> new Object[] {id}).toList());
                ids.forEach(id -> delivery.publish(new Order(id, keyOfOrder.applyAsLong(id))));
            } finally {
                allWritten.arriveAndAwaitAdvance();
            }
            start.accumulateAndGet(System.nanoTime(), Math::min);
        }));
        return perSecond(
                (long) ordersPerPublisher * publishers,
                shipping.await(lastId.get()).latestCommitAt() - start.get());
    }

    /** Publishes each order in its own transaction, without pausing. */
    Rates publishAndHandle(Handler handler, int orders) throws InterruptedException, ExecutionException {
        shipping.setHandler(handler);
        AtomicInteger remaining = new AtomicInteger(orders);
        long start = System.nanoTime();
        runOnAllPublishers(() -> {
            while (remaining.getAndDecrement() > 0) {
                long unused = placeOrder();
            }
        });
        long publishedAt = System.nanoTime();
        long handledAt = shipping.await(lastId.get()).latestCommitAt();
        return new Rates(perSecond(orders, publishedAt - start), perSecond(orders, handledAt - start));
    }

    /** {@return the nanoseconds from the start of one order's commit to the call of its handler} */
    long measureLatency() throws InterruptedException {
        shipping.setHandler(Handler.INSERT);
        long commitStartedAt = placeOrder();
        return shipping.await(lastId.get()).latestCallAt() - commitStartedAt;
    }

    /**
     * Waits for this implementation to finish its cleanup, which would otherwise slow down the next one, and then
     * verifies the shipments.
     */
    void verify() throws InterruptedException {
        Await.until(() -> !delivery.hasStoredMessages(), "the rows of handled messages are deleted");
        long shipments = shipping.countShipments();
        if (shipments != lastId.get()) {
            throw new IllegalStateException(lastId + " orders must be shipped, but found " + shipments + " shipments.");
        }
    }

    static double perSecond(long orders, long nanos) {
        return orders * 1e9 / nanos;
    }

    /** Inserts and publishes one order in a transaction, and returns the time at which the commit began. */
    private long placeOrder() {
        return Objects.requireNonNull(transactionTemplate.execute(status -> {
            long id = lastId.incrementAndGet();
            orderWriter.accept(id);
            delivery.publish(new Order(id, UNIQUE_KEYS.applyAsLong(id)));
            return System.nanoTime();
        }));
    }

    private void runOnAllPublishers(Runnable work) throws InterruptedException, ExecutionException {
        ExecutorService executor = Executors.newFixedThreadPool(publishers);
        try {
            List<Callable<Object>> calls = Collections.nCopies(publishers, Executors.callable(work));
            for (Future<Object> call : executor.invokeAll(calls)) {
                call.get();
            }
        } finally {
            executor.shutdown();
        }
    }
}
