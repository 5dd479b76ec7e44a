package io.coordination.channel;

/** The two ends of a link. */
enum Role {
    DIALER,
    ACCEPTOR
}
