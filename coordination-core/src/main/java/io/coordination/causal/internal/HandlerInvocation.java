package io.coordination.causal.internal;

import io.coordination.causal.Inbox;
import io.coordination.causal.MessageHandler;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles one message, and exposes the handler so that a store can begin the transaction that the handler declares.
 *
 * @param precondition throws if the call must not begin. Its exception always rolls the transaction back, whatever the
 *     handler's rules say
 * @param tenant supplies a value that is equal for calls whose connections lead to the same place; null if that is
 *     unknown
 */
public record HandlerInvocation(
        MessageHandler<?> handler,
        Runnable precondition,
        @Nullable Supplier<Object> tenant,
        Inbox.Handling call) implements Inbox.Handling {

    public HandlerInvocation(MessageHandler<?> handler, Inbox.Handling call) {
        this(handler, () -> {}, null, call);
    }

    @Override
    public void run() throws Exception {
        precondition.run();
        call.run();
    }
}
