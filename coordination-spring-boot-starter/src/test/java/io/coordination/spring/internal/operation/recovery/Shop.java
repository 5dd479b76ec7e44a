package io.coordination.spring.internal.operation.recovery;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.RollbackContext;
import io.coordination.operation.WhenDuplicate;
import java.util.List;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

/**
 * The bean under test. Its bodies and rollbacks report to the {@link Script}, which plays the role of the remote
 * systems.
 */
class Shop {

    record Order(String id, List<String> seats) {}

    /**
     * The result of a payment.
     *
     * @param attemptId the attempt id, or empty if the body did not read it
     */
    record Receipt(Order order, String node, String attemptId) {}

    private final String node;
    private final Script script;
    private final JdbcTemplate jdbc;
    private final AtomicOperationExecutor operations;

    Shop(Environment environment, Script script, JdbcTemplate jdbc, AtomicOperationExecutor operations) {
        this.node = environment.getRequiredProperty("coordination.node-id");
        this.script = script;
        this.jdbc = jdbc;
        this.operations = operations;
    }

    @AtomicOperation(name = "charge", id = "#order.id", rollback = "refund", durable = true)
    @Transactional
    public Receipt charge(Order order) {
        return sell(order);
    }

    @AtomicOperation(
            name = "join",
            id = "#order.id",
            rollback = "refund",
            durable = true,
            whenDuplicate = WhenDuplicate.JOIN)
    @Transactional
    public Receipt chargeOrJoin(Order order) {
        return sell(order);
    }

    @AtomicOperation(name = "hurry", rollback = "refund", durable = true, timeout = "400ms")
    @Transactional
    public Receipt chargeWithShortTimeout(Order order) {
        return sell(order);
    }

    @AtomicOperation(name = "anonymous", rollback = "refund", durable = true)
    @Transactional
    public Receipt chargeWithoutId(Order order) {
        return sell(order);
    }

    @AtomicOperation(name = "locked", rollback = "refund", durable = true)
    @WithLock(name = "seat", key = "#order.seats")
    @Transactional
    public Receipt chargeUnderLock(Order order) {
        return sell(order);
    }

    @AtomicOperation(name = "limited", rollback = "refund", durable = true)
    @WithLock(name = "terminal", key = "#order.id", permits = 2)
    public void payAtTerminal(Order order) {
        script.reach(node + " charges");
    }

    /** Runs without a transaction, and does not read its attempt id. */
    @AtomicOperation(name = "pay", id = "#order.id", rollback = "refund", durable = true)
    public Receipt pay(Order order) {
        script.reach(node + " charges");
        return new Receipt(order, node, "");
    }

    @AtomicOperation(name = "reserve", rollback = "refund", durable = true)
    public String reserve(Order order) {
        script.reach(node + " reserves");
        return "reserved";
    }

    @AtomicOperation(name = "ship", rollback = "refund", durable = true)
    public String ship(Order order) {
        script.reach(node + " ships");
        return "shipped";
    }

    @AtomicOperation(name = "saga", rollback = "refund", durable = true)
    public void saga(Order order) {
        script.reach(node + " runs steps");
    }

    @AtomicOperation(name = "saga-in-transaction", rollback = "refund", durable = true)
    @Transactional
    public void sagaInTransaction(Order order) {
        script.reach(node + " runs steps");
    }

    @AtomicOperation(name = "retried-saga", rollback = "refund", durable = true, retries = 1, retryBackoff = "0")
    @Transactional
    public void sagaWithRetry(Order order) {
        script.reach(node + " runs steps");
    }

    @AtomicOperation(name = "impatient", rollback = "refund", durable = true, rollbackTimeout = "100ms")
    public void payWithQuickRefund(Order order) {
        script.reach(node + " charges");
    }

    @WithLock(name = "seat", key = "#seats")
    public void work(List<String> seats) {
        script.reach(node + " works");
    }

    @WithLock(name = "seat", key = "#seats")
    public Mono<String> workReactively(List<String> seats) {
        return Mono.fromRunnable(() -> script.reach(node + " works"));
    }

    @Transactional
    public void refund(Order order, RollbackContext context) {
        script.rollbacks.add(new Script.RollbackCall(node, context.name(), order, context));
        script.reach(node + " refunds");
    }

    private Receipt sell(Order order) {
        jdbc.update("insert into ticket (order_id) values (?)", order.id());
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCompletion() {
                script.reach(node + " completes");
            }

            @Override
            public void afterCommit() {
                script.reach(node + " has committed");
            }
        });
        Receipt receipt =
                new Receipt(order, node, operations.current().orElseThrow().attemptId());
        script.reach(node + " charges");
        return receipt;
    }
}
