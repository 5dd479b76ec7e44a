package io.coordination.durable;

import io.coordination.causal.MessagesStatus.SubscriberProgress;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A listener of a durable topic on this instance. Threads: any. No method blocks. */
sealed interface LogListener permits InstanceListener, SharedListener {

    ListenerCalls<?> calls();

    /** The listener is registered. Also called if the others had forgotten this instance. */
    void registered(Cursor own, Cursor ofListener, Cursor head);

    /** The log has new messages. */
    void wake();

    /** Finds work whose wake-up was lost. */
    void check(TopicProgress progress);

    SubscriberProgress progress();

    /** Begins no more messages. Completes when the running ones have ended, and that is recorded. */
    CompletableFuture<@Nullable Void> pause();

    /** Ends a pause. The listener must then be registered again. */
    void resume();

    /** As {@link #pause}, for good. */
    default CompletableFuture<@Nullable Void> stop() {
        return pause();
    }
}
