package io.coordination.channel;

/**
 * The state of another instance, as estimated by this process. An instance reported as {@code GONE} may be alive, and
 * vice versa.
 */
public enum MemberState {
    /** The instance is linked and responding. */
    UP,
    /** The instance has not responded for a while, or its link was lost recently. */
    SUSPECTED,
    /** The instance has been unreachable for a long time, has never been reached, or has announced its shutdown. */
    GONE
}
