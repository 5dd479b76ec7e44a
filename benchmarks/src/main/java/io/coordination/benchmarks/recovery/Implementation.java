package io.coordination.benchmarks.recovery;

/** The implementations that are compared, one per row of a throughput table. */
enum Implementation {
    PLAIN("`@Transactional` alone"),
    DURABLE("**`durable`**"),
    DURABLE_ID("**`durable`** with an `id`"),
    DBOS("DBOS Transact"),
    DB_SCHEDULER("db-scheduler");

    final String label;

    Implementation(String label) {
        this.label = label;
    }

    boolean usesStarter() {
        return this == DURABLE || this == DURABLE_ID;
    }

    boolean isCompetitor() {
        return this == DBOS || this == DB_SCHEDULER;
    }
}
