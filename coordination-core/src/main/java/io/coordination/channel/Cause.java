package io.coordination.channel;

/** The categories of reasons for refusing a link or its input. The names appear in meters. */
public enum Cause {
    /** The input violates the protocol or cannot be read. */
    MALFORMED,
    /** The input exceeds a size limit. */
    TOO_LARGE,
    /** A count or rate limit was exceeded. */
    TOO_MANY,
    /** The expected input did not arrive in time. */
    TOO_LATE,
    /** The request has an {@code Origin} header, so it comes from a browser. */
    ORIGIN,
    /** The remote end does not know the secret. */
    SECRET,
    /** The remote end belongs to a different cluster. */
    CLUSTER,
    /** The remote end supports none of this instance's protocol versions. */
    VERSION,
    /** The clock of the remote end differs too much. */
    CLOCK,
    /** The remote end has an unexpected identity, or another process with the same node id is connected. */
    IDENTITY,
    /** The destination does not exist. */
    DESTINATION
}
