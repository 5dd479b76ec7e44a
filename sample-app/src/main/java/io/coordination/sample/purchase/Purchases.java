package io.coordination.sample.purchase;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.sample.crash.CrashSwitch;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.springframework.stereotype.Service;

/**
 * Sells seats. A purchase is a durable operation, and so is each of its steps. If a step fails or the purchase times
 * out, the steps are undone in reverse order, under the lock of the seat. If the instance dies, another instance runs
 * the same rollbacks.
 */
@Service
class Purchases {

    static final String OPERATION = "purchase";

    private final AtomicOperationExecutor operations;
    private final Reservations reservations;
    private final Payments payments;
    private final Tickets tickets;
    private final OrderRepository orders;
    private final Timelines timelines;
    private final CrashSwitch crashSwitch;

    Purchases(
            AtomicOperationExecutor operations,
            Reservations reservations,
            Payments payments,
            Tickets tickets,
            OrderRepository orders,
            Timelines timelines,
            CrashSwitch crashSwitch) {
        this.operations = operations;
        this.reservations = reservations;
        this.payments = payments;
        this.tickets = tickets;
        this.orders = orders;
        this.timelines = timelines;
        this.crashSwitch = crashSwitch;
    }

    /**
     * If a request with the same key has succeeded on any instance, the caller gets its receipt, and the body does not
     * run. The two timeouts together are shorter than the usual timeouts of web servers and clients.
     */
    @AtomicOperation(
            name = OPERATION,
            id = "#request.key",
            key = "#request.seatId",
            timeout = "5s",
            queueTimeout = "15s",
            durable = true)
    @WithLock(name = "seat", key = "#request.seatId")
    Receipt buy(PurchaseRequest request) {
        String attemptId = operations.current().orElseThrow().attemptId();
        var order = new Order(attemptId, request.key(), request.seatId(), request.buyer(), request.fault());
        reservations.reserve(order);
        await(payments.charge(order));
        orders.updateState(order.id(), OrderState.PAID);
        if (order.fault() == Fault.CRASH_AFTER_CHARGE) {
            timelines.recordCrash(order);
            crashSwitch.halt();
        }
        tickets.issue(order);
        return new Receipt(order.id(), order.seatId(), order.buyer(), Payments.PRICE_IN_CENTS);
    }

    /**
     * Waits for a step. The future fails at the timeout, so the buyer gets a response immediately, whereas the
     * rollbacks wait for the payment provider.
     */
    private static void await(CompletableFuture<Order> step) {
        try {
            step.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }
}
