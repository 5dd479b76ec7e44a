package io.coordination.benchmarks.messages;

/**
 * The parts of the suite, in the order in which they run: three members, eight members, in-memory groups, and encrypted
 * links.
 */
enum Part {
    THREE,
    EIGHT,
    MEMORY,
    /** Runs last, so that its classes do not affect JIT compilation of the other parts. */
    ENCRYPTED
}
