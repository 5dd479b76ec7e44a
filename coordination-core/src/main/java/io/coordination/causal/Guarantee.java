package io.coordination.causal;

/** The state that a message has reached when its publication completes. */
public enum Guarantee {
    /** This process retains the message until all present processes have handled it. */
    ACCEPTED,
    /** Every present process has queued the message for its subscribers, after all messages that happened before it. */
    DELIVERED,
    /**
     * In every present process, every subscriber has handled this message and all earlier ones, or turned them into
     * dead letters.
     */
    HANDLED
}
