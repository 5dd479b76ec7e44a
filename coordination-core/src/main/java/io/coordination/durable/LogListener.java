package io.coordination.durable;

import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.durable.internal.TopicScanner;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A listener of a durable topic on this instance. Thread-safe, and does not block unless the scanner calls it. */
sealed interface LogListener extends TopicScanner.Listener permits InstanceListener, SharedListener {

    ListenerInvoker<?> invoker();

    @Override
    default ListenerName name() {
        return invoker().name;
    }

    /** Called when the listener has been registered, and again if other instances had evicted this instance. */
    void onRegistered(Cursor instanceCursor, Cursor listenerCursor, Cursor head);

    /** Whether the listener knows where to continue. */
    boolean isRegistered();

    /** Called when the log has new messages. Returns false if the listener leaves the reading to the scanner. */
    default boolean tryReadAlone() {
        return false;
    }

    /** Checks for work whose wake-up was lost. Returns whether the scanner may have something to read or to save. */
    boolean check(TopicProgress progress);

    SubscriberProgress progress();

    /**
     * Stops handling new messages. The future completes when the in-flight messages have finished and their outcomes
     * are recorded.
     */
    CompletableFuture<@Nullable Void> pause();

    /** Ends a pause. The listener must then be registered again. */
    void resume();

    /** Like {@link #pause}, but permanent. */
    default CompletableFuture<@Nullable Void> stop() {
        return pause();
    }
}
