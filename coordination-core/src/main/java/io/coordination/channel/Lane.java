package io.coordination.channel;

/** Selects one of the two message queues of a link. */
public enum Lane {
    /** Small, urgent messages such as votes and pings. They are sent before any queued data. */
    CONTROL,
    /**
     * All other messages. The amount of data in flight is limited, so that control messages are never delayed for long.
     */
    DATA
}
