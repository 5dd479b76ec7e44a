package io.coordination.sample.purchase;

import io.coordination.annotation.AtomicOperation;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import java.util.concurrent.CompletableFuture;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionOperations;

/** The second step of a purchase: the buyer pays. */
@Service
class Payments {

    static final int PRICE_IN_CENTS = 45_00;

    private final PaymentProvider provider;
    private final JdbcClient jdbc;
    private final Timelines timelines;
    private final DistributedLockManager locks;
    private final JdbcFencingGuard fencingGuard;
    private final TransactionOperations transactions;

    Payments(
            PaymentProvider provider,
            JdbcClient jdbc,
            Timelines timelines,
            DistributedLockManager locks,
            JdbcFencingGuard fencingGuard,
            TransactionOperations transactions) {
        this.provider = provider;
        this.jdbc = jdbc;
        this.timelines = timelines;
        this.locks = locks;
        this.fencingGuard = fencingGuard;
        this.transactions = transactions;
    }

    /**
     * Completes when the payment provider has responded. The provider ignores cancellation, so the card may be charged
     * after the purchase has timed out. The transaction runs on the provider's thread, which is not fenced
     * automatically. So the guard refuses the charge once another instance has run the refund.
     */
    @AtomicOperation(name = "charge", rollback = "refund", durable = true)
    CompletableFuture<Order> charge(Order order) {
        Lease seatLease = locks.current().orElseThrow();
        return provider.charge(order.fault()).thenApply(charged -> {
            transactions.executeWithoutResult(transaction -> {
                fencingGuard.check(seatLease);
                recordCharge(order);
                timelines.recordStep(order, "45 € charged");
            });
            return order;
        });
    }

    /**
     * Refunds the charge, if there is one that has no refund yet. A rollback may run although nothing was charged, and
     * may run twice.
     */
    @Transactional
    void refund(Order order) {
        int refunded = jdbc.sql("""
                        insert into payment (purchase, kind, seat_id, buyer, cents)
                        select purchase, 'REFUND', seat_id, buyer, -cents from payment
                        where purchase = :purchase
                        and not exists (select 1 from payment where purchase = :purchase and kind = 'REFUND')""").param("purchase", order.id()).update();
        if (refunded > 0) {
            timelines.recordRollback(order, "45 € refunded");
        }
    }

    private void recordCharge(Order order) {
        jdbc.sql("""
                        insert into payment (purchase, kind, seat_id, buyer, cents)
                        values (:purchase, 'CHARGE', :seat, :buyer, :cents)""")
                .param("purchase", order.id())
                .param("seat", order.seatId())
                .param("buyer", order.buyer())
                .param("cents", PRICE_IN_CENTS)
                .update();
    }
}
