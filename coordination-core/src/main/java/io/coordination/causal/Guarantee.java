package io.coordination.causal;

/** The state that a message has reached when its publishing completes. */
public enum Guarantee {
    /** This process keeps the message until all processes that are present have handled it. */
    ACCEPTED,
    /** Every process that is present has queued the message for its subscribers, after all that happened before it. */
    DELIVERED,
    /** In every process that is present, every subscriber has handled this and all earlier messages, or given them up as dead letters. */
    HANDLED
}
