package io.coordination.causal;

/**
 * The state that a message has reached when its publication completes. The participating processes are the running
 * ones that are at most two links away, such as workers that share a voter.
 */
public enum Guarantee {
    /** This process has accepted the message, and retains it until all participating processes have handled it. */
    ACCEPTED,
    /**
     * Every participating process has queued the message for its subscribers, after all messages that happened before
     * it.
     */
    DELIVERED,
    /**
     * In every participating process, every subscriber has handled this message and all earlier ones, or turned them
     * into dead letters. For a durable message, this covers the earlier messages of the same topic.
     */
    HANDLED
}
