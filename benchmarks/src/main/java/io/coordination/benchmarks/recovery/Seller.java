package io.coordination.benchmarks.recovery;

/** Runs the transaction of a sale using one of the compared implementations. */
interface Seller {

    /** Runs a sale, and returns after the commit. Called concurrently by many threads. */
    Receipt sell(Order order) throws Exception;

    /**
     * Fails unless the implementation's own records match the sales made so far, of which the given order is the last.
     */
    default void verify(long sales, Order lastOrder) throws Exception {}
}
