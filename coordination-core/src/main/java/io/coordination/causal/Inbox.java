package io.coordination.causal;

import io.coordination.ProcessId;
import java.util.Set;

/**
 * Records which messages a subscriber has handled, atomically with their effects. An instance therefore handles each
 * message once, even if its process is killed and restarted. Other instances handle the message too.
 *
 * <p>Methods may be called from any thread, concurrently for different senders, and may block. After an exception,
 * neither the record nor the effects remain. The messages of one sender arrive sequentially, with increasing numbers.
 * An inbox needs no clock.
 */
public interface Inbox {

    /**
     * Handles a message and records it in one transaction. Does nothing if this message, or a later message from the
     * same sender, is already recorded.
     *
     * @return whether the message was handled by this call
     * @throws Exception if the message was not handled
     */
    boolean handleOnce(String subscriber, MessageId message, Handling handling) throws Exception;

    /** Removes the record of a sender that has left permanently. */
    void forget(ProcessId sender);

    /** {@return the recorded senders} These include senders of durable messages that may have left. */
    default Set<ProcessId> senders() {
        return Set.of();
    }

    @FunctionalInterface
    interface Handling {
        void run() throws Exception;
    }
}
