package io.coordination.benchmarks.listeners;

/** A bean that carries orders from the publisher's transaction to {@link Shipping}. */
interface Contender {

    /** Placeholder for the number of handler threads. */
    String THREADS = "${benchmark.threads}";

    /** The caller has a transaction. */
    void publish(Order order);

    /** Whether its tables still have rows of messages. */
    boolean hasRows();
}
