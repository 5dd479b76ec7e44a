package io.coordination.process;

/** How copies are linked. */
enum Way {
    DIRECT,
    STORE
}
