package io.coordination.causal;

import io.coordination.ProcessId;
import java.util.Set;

/**
 * Records which messages a subscriber has handled, together with their effects. So one node handles each message once, even if its process
 * is killed and started again. Other nodes handle the message too.
 *
 * <p>Threads: any, for different senders at once. Blocking: may. Failure: an exception leaves neither the record nor the effect.
 * Order: the messages of one sender come one after another, with rising numbers. Time: none is kept.
 */
public interface Inbox {

    /**
     * Handles a message and records it, in one transaction. Does nothing if this message or a later one of its sender is recorded.
     *
     * @return whether it was handled now
     * @throws Exception if it was not handled
     */
    boolean handleOnce(String subscriber, MessageId message, Handling handling) throws Exception;

    /** Removes the record of a sender that has left for good. */
    void forget(ProcessId sender);

    /** {@return the recorded senders} Among them are those of durable messages that may have left. */
    default Set<ProcessId> senders() {
        return Set.of();
    }

    @FunctionalInterface
    interface Handling {
        void run() throws Exception;
    }
}
