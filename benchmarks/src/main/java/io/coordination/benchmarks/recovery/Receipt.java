package io.coordination.benchmarks.recovery;

/** The result of each operation. */
public record Receipt(long orderId, long price) {}
