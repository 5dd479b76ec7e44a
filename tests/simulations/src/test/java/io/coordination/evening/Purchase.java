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

    private final BoxOfficeSimulation evening;
    private final BoxOfficeInstance box;
    private final int seat;
    private final String order;
    private final Lease lease;
    private final boolean isDeclined;
    private final CompletableFuture<String> done = new CompletableFuture<>();
    private final Queue<Runnable> steps = new ArrayDeque<>(
            List.of(this::checkAvailability, this::reserve, this::pay, this::recordPayment, this::issue));

    Purchase(BoxOfficeSimulation evening, BoxOfficeInstance box, int seat, String order, Lease lease) {
        this.evening = evening;
        this.box = box;
        this.seat = seat;
        this.order = order;
        this.lease = lease;
        this.isDeclined = evening.random.nextInt(10) == 0;
    }

    CompletionStage<String> begin(OperationContext context) {
        runNextStep(context);
        return done;
    }

    private void runNextStep(OperationContext context) {
        Throwable cancelled = context.cancellation();
        Runnable next = steps.poll();
        if (cancelled != null) {
            done.completeExceptionally(cancelled);
        } else if (next == null) {
            done.complete(order);
        } else {
            evening.transaction(box, next, failure -> {
                if (failure == null) {
                    runNextStep(context);
                } else {
                    done.completeExceptionally(failure);
                }
            });
        }
    }

    private void checkAvailability() {
        if (!evening.theatre.isFree(seat)) {
            throw new RefusedException("seat " + seat + " is taken");
        }
    }

    private void reserve() {
        evening.theatre.check(lease);
        evening.theatre.reserve(seat, order, evening.time.now().nanos() + RESERVATION_NANOS);
    }

    private void pay() {
        evening.theatre.check(lease);
        if (isDeclined) {
            throw new RefusedException("the card of " + order + " is declined");
        }
        evening.theatre.charge(order);
    }

    private void recordPayment() {
        evening.theatre.check(lease);
        box.transitionOrder(order, OrderState.PAID, lease);
    }

    private void issue() {
        evening.theatre.check(lease);
        box.transitionOrder(order, OrderState.ISSUED, lease);
        evening.theatre.issue(seat, order);
    }

    /** Undoes the whole purchase. If the lock is lost, does nothing and leaves the cleanup to the leader. */
    void undo(RollbackContext context) {
        if (lease.state() == LeaseState.LOST) {
            evening.count("left to the leader");
            return;
        }
        evening.theatre.check(lease);
        OrderState state = box.state(order);
        if (!OrderState.ORDER.ends().contains(state)) {
            box.transitionOrder(order, state == OrderState.RESERVED ? OrderState.EXPIRED : OrderState.REFUNDED, lease);
        }
        evening.theatre.refund(order);
        evening.theatre.free(seat, order);
        evening.count("undone");
    }

    /** Signals that the purchase was refused. */
    static final class RefusedException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        RefusedException(String message) {
            super(message);
        }
    }
}
