package io.coordination.benchmarks.recovery;

/** The SQL statements that one sale runs. */
public enum Body {
    INSERT("one insert"),
    READ_UPDATE_INSERT("a read, an update and an insert");

    final String label;

    Body(String label) {
        this.label = label;
    }
}
