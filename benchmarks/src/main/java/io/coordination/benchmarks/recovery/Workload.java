package io.coordination.benchmarks.recovery;

/** The SQL statements that one sale runs. */
public enum Workload {
    INSERT("one insert"),
    READ_UPDATE_INSERT("a read, an update and an insert");

    final String label;

    Workload(String label) {
        this.label = label;
    }
}
