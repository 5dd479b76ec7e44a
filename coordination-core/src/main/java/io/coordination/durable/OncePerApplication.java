package io.coordination.durable;

import io.coordination.Internal;
import io.coordination.causal.MessageHandler;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.SubscriberOptions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The handler of a subscriber that runs once for the whole application, in the same transaction that records the
 * message as handled. Its topic must be durable, and it must subscribe before startup.
 *
 * @hidden
 */
@Internal
public interface OncePerApplication<T> extends MessageHandler<T> {

    /**
     * The default options: four concurrent messages per instance, and attempts that span about 15 minutes, which is
     * long enough to outlast a server restart.
     */
    SubscriberOptions DEFAULTS = SubscriberOptions.defaults()
            .withConcurrency(4)
            .withAttempts(35)
            .withBackoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    /**
     * {@return the key of a message, or null if it has none} Messages with the same key are handled one at a time, in
     * commit order. The key must depend only on the message. If this method throws, the message becomes a dead letter.
     */
    @Nullable
    String key(ReceivedMessage<T> message);

    /** {@return false if {@link #key} returns null for every message} */
    default boolean hasKeys() {
        return true;
    }
}
