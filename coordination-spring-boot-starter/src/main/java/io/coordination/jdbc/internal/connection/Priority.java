package io.coordination.jdbc.internal.connection;

/** Who asks for one of the starter's own connections. Later kinds leave connections to the earlier ones. */
public enum Priority {
    RENEWAL(0),
    /** Locks, fencing tokens, jobs and links. */
    LOCK(1),
    /** Other short statements for which a caller waits. */
    CALLER(2),
    /** A caller's own statements, which may wait long for the rows of other transactions. */
    LENT(2),
    BACKGROUND(3);

    /** The number of connections that this kind and the later ones leave to the earlier ones. */
    final int reserved;

    Priority(int reserved) {
        this.reserved = reserved;
    }
}
