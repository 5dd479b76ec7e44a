package io.coordination.evening;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.operation.OperationContext;
import io.coordination.operation.RollbackContext;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The purchase of a seat: check that it is free, reserve it, pay, record the payment, and issue the ticket. Each step
 * is a separate transaction, and the process may be paused or killed between any two steps.
 */
final class Purchase {

    /** After this time, the leader releases the reservation. */
    private static final long RESERVATION_NANOS = Duration.ofSeconds(8).toNanos();

    private final BoxOfficeSimulation simulation;
    private final BoxOfficeInstance boxOffice;
    private final int seat;
    private final String order;
    private final Lease lease;
    private final boolean isDeclined;
    private final CompletableFuture<String> result = new CompletableFuture<>();
    private final Queue<Runnable> steps = new ArrayDeque<>(
            List.of(this::checkAvailability, this::reserve, this::pay, this::recordPayment, this::issueTicket));

    Purchase(BoxOfficeSimulation simulation, BoxOfficeInstance boxOffice, int seat, String order, Lease lease) {
        this.simulation = simulation;
        this.boxOffice = boxOffice;
        this.seat = seat;
        this.order = order;
        this.lease = lease;
        this.isDeclined = simulation.random.nextInt(10) == 0;
    }

    CompletionStage<String> begin(OperationContext context) {
        runNextStep(context);
        return result;
    }

    private void runNextStep(OperationContext context) {
        Throwable cancellation = context.cancellation();
        Runnable next = steps.poll();
        if (cancellation != null) {
            result.completeExceptionally(cancellation);
        } else if (next == null) {
            result.complete(order);
        } else {
            simulation.runTransaction(boxOffice, next, failure -> {
                if (failure == null) {
                    runNextStep(context);
                } else {
                    result.completeExceptionally(failure);
                }
            });
        }
    }

    private void checkAvailability() {
        if (!simulation.theatre.isFree(seat)) {
            throw new RefusedException("seat " + seat + " is taken");
        }
    }

    private void reserve() {
        simulation.theatre.checkFencingToken(lease);
        simulation.theatre.reserve(seat, order, simulation.time.now().nanos() + RESERVATION_NANOS);
    }

    private void pay() {
        simulation.theatre.checkFencingToken(lease);
        if (isDeclined) {
            throw new RefusedException("the card of " + order + " is declined");
        }
        simulation.theatre.charge(order);
    }

    private void recordPayment() {
        simulation.theatre.checkFencingToken(lease);
        boxOffice.transitionOrder(order, OrderState.PAID, lease);
    }

    private void issueTicket() {
        simulation.theatre.checkFencingToken(lease);
        boxOffice.transitionOrder(order, OrderState.ISSUED, lease);
        simulation.theatre.issueTicket(seat, order);
    }

    /** Undoes the whole purchase. If the lock is lost, does nothing and leaves the cleanup to the leader. */
    void undo(RollbackContext context) {
        if (lease.state() == LeaseState.LOST) {
            simulation.count("left to the leader");
            return;
        }
        simulation.theatre.checkFencingToken(lease);
        OrderState state = boxOffice.state(order);
        if (!OrderState.ORDER.ends().contains(state)) {
            boxOffice.transitionOrder(
                    order, state == OrderState.RESERVED ? OrderState.EXPIRED : OrderState.REFUNDED, lease);
        }
        simulation.theatre.refund(order);
        simulation.theatre.releaseSeat(seat, order);
        simulation.count("undone");
    }

    /** Signals that the purchase was refused. */
    static final class RefusedException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        RefusedException(String message) {
            super(message);
        }
    }
}
