package io.coordination.benchmarks.recovery;

import java.io.Serializable;

/** The argument of each operation. db-scheduler stores it with Java serialization, and the others as JSON. */
public record Order(long id, int account, Workload workload) implements Serializable {}
