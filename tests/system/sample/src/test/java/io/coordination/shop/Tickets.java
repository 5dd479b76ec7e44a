package io.coordination.shop;

import io.coordination.annotation.AtomicOperation;
import io.coordination.shop.Shop.Payments;

/** A durable operation that always fails. Only some instances of the shop have this bean. */
public class Tickets {

    @AtomicOperation(name = "sell", id = "#order", rollback = "refund", durable = true)
    public void sell(String order) {
        throw new IllegalStateException("No paper");
    }

    public void refund(String order) {
        if (Payments.BANK_IS_DOWN.get()) {
            throw new IllegalStateException("The bank refuses " + order);
        }
        Payments.COMPLETED_ACTIONS.add("refunded " + order);
    }
}
