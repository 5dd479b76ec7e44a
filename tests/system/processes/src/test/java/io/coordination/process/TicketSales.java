package io.coordination.process;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.RollbackContext;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/**
 * Three ways to sell a ticket, written as in a real application. These operations are not durable; the operations of
 * {@link Durable} are.
 */
class TicketSales {

    private static final Duration PAYMENT_TIMEOUT = Duration.ofSeconds(10);
    private static final int FAILURE_ONE_IN = 20;

    record Order(String id, String seat) {}

    record Receipt(String payment) {}

    @Autowired
    private ObjectProvider<TicketSales> proxy;

    @Autowired
    private AtomicOperationExecutor operations;

    @Autowired
    private JdbcTemplate jdbc;

    @Value("${coordination.node-id}")
    private String node;

    @Value("${payments.port}")
    private int paymentsPort;

    @AtomicOperation(name = "sell", id = "#order.id", rollback = "refund")
    @Transactional
    public Receipt sell(Order order) throws InterruptedException {
        return payAndInsertTicket(order);
    }

    /**
     * Sells a ticket under the seat's lock, and records any incomplete sales that it finds for that seat. The record is
     * committed only if this sale succeeds.
     */
    @AtomicOperation(name = "sell-seat", id = "#order.id", rollback = "refund")
    @WithLock(name = "seat", key = "#order.seat", waitAtMost = "3s")
    @Transactional
    public Receipt sellSeat(Order order) throws InterruptedException {
        jdbc.update(
                "insert into seen_under_lock select attempt, ?, ? from unsettled where seat = ?",
                order.id(),
                node,
                order.seat());
        return payAndInsertTicket(order);
    }

    @AtomicOperation(name = "sell-in-steps", id = "#order.id")
    public Receipt sellInSteps(Order order) throws InterruptedException {
        TicketSales self = proxy.getObject();
        self.reserve(order);
        Receipt receipt = self.charge(order);
        self.issue(order, receipt);
        failRandomly();
        return receipt;
    }

    @AtomicOperation(name = "reserve", rollback = "release")
    @Transactional
    public void reserve(Order order) {
        jdbc.update(
                "insert into reservation (attempt, order_id, node) values (?, ?, ?)",
                currentAttemptId(),
                order.id(),
                node);
    }

    @AtomicOperation(name = "charge", rollback = "refund")
    public Receipt charge(Order order) throws InterruptedException {
        return pay(order);
    }

    @AtomicOperation(name = "issue", rollback = "revoke")
    @Transactional
    public void issue(Order order, Receipt receipt) {
        insertTicket(order, receipt);
    }

    @Transactional
    public void release(RollbackContext context) {
        jdbc.update("delete from reservation where attempt = ?", toGlobalAttemptId(context.attemptId()));
    }

    public void refund(RollbackContext context) throws InterruptedException {
        Http.call(paymentsPort, PAYMENT_TIMEOUT, "refund", toGlobalAttemptId(context.attemptId()), node);
    }

    @Transactional
    public void revoke(RollbackContext context) {
        jdbc.update("delete from ticket where attempt = ?", toGlobalAttemptId(context.attemptId()));
    }

    /**
     * Prefixes the attempt id with the node id, because the attempt id of a non-durable operation is unique only within
     * its process.
     */
    String toGlobalAttemptId(String attemptId) {
        return node + "/" + attemptId;
    }

    private Receipt payAndInsertTicket(Order order) throws InterruptedException {
        Receipt receipt = pay(order);
        insertTicket(order, receipt);
        failRandomly();
        return receipt;
    }

    private Receipt pay(Order order) throws InterruptedException {
        Http.call(paymentsPort, PAYMENT_TIMEOUT, "charge", currentAttemptId(), order.id(), order.seat(), node);
        return new Receipt(currentAttemptId());
    }

    private void insertTicket(Order order, Receipt receipt) {
        jdbc.update(
                "insert into ticket (attempt, order_id, payment, node) values (?, ?, ?, ?)",
                currentAttemptId(),
                order.id(),
                receipt.payment(),
                node);
    }

    private String currentAttemptId() {
        return toGlobalAttemptId(operations.current().orElseThrow().attemptId());
    }

    private static void failRandomly() {
        if (ThreadLocalRandom.current().nextInt(FAILURE_ONE_IN) == 0) {
            throw new IllegalStateException("The sale fails on purpose.");
        }
    }

    /** Adds {@code durable = true}, and inherits the transactions and the lock. */
    static class Durable extends TicketSales {

        @Override
        String toGlobalAttemptId(String attemptId) {
            return attemptId;
        }

        @Override
        @AtomicOperation(name = "sell", id = "#order.id", rollback = "refund", durable = true)
        public Receipt sell(Order order) throws InterruptedException {
            return super.sell(order);
        }

        @Override
        @AtomicOperation(name = "sell-seat", id = "#order.id", rollback = "refund", durable = true)
        public Receipt sellSeat(Order order) throws InterruptedException {
            return super.sellSeat(order);
        }

        @Override
        @AtomicOperation(name = "sell-in-steps", id = "#order.id", durable = true)
        public Receipt sellInSteps(Order order) throws InterruptedException {
            return super.sellInSteps(order);
        }

        @Override
        @AtomicOperation(name = "reserve", rollback = "release", durable = true)
        public void reserve(Order order) {
            super.reserve(order);
        }

        @Override
        @AtomicOperation(name = "charge", rollback = "refund", durable = true)
        public Receipt charge(Order order) throws InterruptedException {
            return super.charge(order);
        }

        @Override
        @AtomicOperation(name = "issue", rollback = "revoke", durable = true)
        public void issue(Order order, Receipt receipt) {
            super.issue(order, receipt);
        }
    }
}
