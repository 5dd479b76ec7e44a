package io.coordination.benchmarks.listeners;

/**
 * One of the compared implementations: a bean that delivers orders from the publisher's transaction to
 * {@link Shipping}.
 */
interface OrderDelivery {

    /** Placeholder for the number of handler threads. */
    String THREADS = "${benchmark.threads}";

    /** Publishes an order. Must be called within a transaction. */
    void publish(Order order);

    /** Whether the implementation's tables still contain message rows. */
    boolean hasStoredMessages();
}
