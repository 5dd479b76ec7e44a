package io.coordination.causal.internal;

import io.coordination.causal.Inbox;
import io.coordination.causal.MessageHandler;

/** Handles one message, and exposes the handler so that a store can begin the transaction that the handler declares. */
public record HandlerInvocation(MessageHandler<?> handler, Inbox.Handling call) implements Inbox.Handling {

    @Override
    public void run() throws Exception {
        call.run();
    }
}
