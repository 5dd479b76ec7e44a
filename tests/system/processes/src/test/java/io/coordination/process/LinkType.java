package io.coordination.process;

/** The ways in which instances can be linked. */
enum LinkType {
    DIRECT,
    STORE
}
