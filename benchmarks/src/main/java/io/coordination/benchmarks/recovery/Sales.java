package io.coordination.benchmarks.recovery;

import io.coordination.annotation.AtomicOperation;
import org.springframework.transaction.annotation.Transactional;

/** The same transaction with and without a durable operation. Spring proxies this bean, so it must not be final. */
class Sales {

    private final Ledger ledger;

    Sales(Ledger ledger) {
        this.ledger = ledger;
    }

    @Transactional
    public Receipt sell(Order order) {
        return ledger.sell(order);
    }

    @AtomicOperation(name = "sell", rollback = "refund", durable = true)
    @Transactional
    public Receipt sellDurably(Order order) {
        return ledger.sell(order);
    }

    @AtomicOperation(name = "sell-once", id = "#order.id", rollback = "refund", durable = true)
    @Transactional
    public Receipt sellOnce(Order order) {
        return ledger.sell(order);
    }

    @Transactional
    public void refund(Order order) {
        ledger.refund(order);
    }
}
