package io.coordination.benchmarks.recovery;

/** Runs each sale as a durable operation with an id, which makes it idempotent. */
record IdempotentSales(Sales sales) implements Seller {

    @Override
    public Receipt sell(Order order) {
        return sales.sellOnce(order);
    }

    /** Repeats a call. If its body ran again, the ledger would show a second sale. */
    @Override
    public void verify(long count, Order lastOrder) {
        Receipt stored = sell(lastOrder);
        if (stored.orderId() != lastOrder.id()) {
            throw new IllegalStateException(
                    "A repeated call must return the receipt of " + lastOrder + ", but returned " + stored + ".");
        }
    }
}
