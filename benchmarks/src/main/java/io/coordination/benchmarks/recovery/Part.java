package io.coordination.benchmarks.recovery;

/** The parts of the suite, in the order in which they run. */
enum Part {
    SINGLE,
    SMALL_POOL,
    LARGE_POOL,
    MARIADB,
    TAKEOVER,
    BACKLOG
}
