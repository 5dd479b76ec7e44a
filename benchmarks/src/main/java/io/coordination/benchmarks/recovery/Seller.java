package io.coordination.benchmarks.recovery;

/** Runs the transaction of a sale in the way of one contender. */
interface Seller {

    /** Returns after the commit. Many threads call it at once. */
    Receipt sell(Order order) throws Exception;

    /** Fails unless the contender's own records fit the sales that it has made so far, of which the given one is the last. */
    default void verify(long sales, Order last) throws Exception {}
}
