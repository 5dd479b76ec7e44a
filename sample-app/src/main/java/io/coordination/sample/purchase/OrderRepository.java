package io.coordination.sample.purchase;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.SharedStates;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Stores the state of each order in the shared database. Callers must hold the lock of the seat. The state machine
 * refuses invalid transitions: if a payment and an expiry race, the second one fails.
 */
@Repository
class OrderRepository {

    private final JdbcClient jdbc;
    private final SharedStates states;
    private final DistributedLockManager locks;

    OrderRepository(JdbcClient jdbc, SharedStates states, DistributedLockManager locks) {
        this.jdbc = jdbc;
        this.states = states;
        this.locks = locks;
    }

    /** Must be called in the transaction that reserves the seat. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void create(Order order) {
        jdbc.sql("insert into purchase (id, seat_id) values (:id, :seat)")
                .param("id", order.id())
                .param("seat", order.seatId())
                .update();
    }

    /**
     * Changes the state of an order. Joins the caller's transaction, if there is one.
     *
     * @throws PurchaseRefusedException if the transition is not allowed, or a later lock holder has already written
     */
    @Transactional
    public void updateState(String orderId, OrderState targetState) {
        Lease lease = locks.current().orElseThrow();
        AtomicStateManager<OrderState, Void> stateManager = states.of(OrderState.ORDER, orderId, lease);
        if (!tryTransition(stateManager, targetState)) {
            throw new PurchaseRefusedException(
                    HttpStatus.CONFLICT,
                    "The order is " + stateManager.state() + ", and cannot change to " + targetState + ".");
        }
    }

    /** Ends an order whose steps were rolled back. Does nothing if the order has already ended, or does not exist. */
    @Transactional
    public void cancel(String orderId) {
        findState(orderId)
                .filter(state -> !OrderState.ORDER.ends().contains(state))
                .ifPresent(state ->
                        updateState(orderId, state == OrderState.RESERVED ? OrderState.EXPIRED : OrderState.REFUNDED));
    }

    private static boolean tryTransition(AtomicStateManager<OrderState, Void> stateManager, OrderState targetState) {
        try {
            return stateManager.transitionTo(targetState).isDone();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the state of an order, or an empty result if there is no such order. */
    Optional<OrderState> findState(String orderId) {
        boolean isKnown = jdbc.sql("select count(*) from purchase where id = :id")
                        .param("id", orderId)
                        .query(Integer.class)
                        .single()
                > 0;
        return isKnown ? Optional.of(states.of(OrderState.ORDER, orderId).state()) : Optional.empty();
    }
}
