package io.coordination.process;

/** The ways in which instances can be linked. */
enum Way {
    DIRECT,
    STORE
}
