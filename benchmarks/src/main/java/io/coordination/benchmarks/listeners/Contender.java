package io.coordination.benchmarks.listeners;

/** A bean that delivers orders from the publisher's transaction to {@link Shipping}. */
interface Contender {

    /** Placeholder for the number of handler threads. */
    String THREADS = "${benchmark.threads}";

    /** Publishes an order. Must be called within a transaction. */
    void publish(Order order);

    /** Whether the contender's tables still contain message rows. */
    boolean hasRows();
}
