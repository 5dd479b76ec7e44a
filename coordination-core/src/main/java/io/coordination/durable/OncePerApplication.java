package io.coordination.durable;

import io.coordination.causal.MessageHandler;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.SubscriberOptions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The handler of a subscriber that runs once for the whole application, in one transaction with the record of handling. Its topic must
 * be durable, and it must subscribe before the start.
 */
public interface OncePerApplication<T> extends MessageHandler<T> {

    /** Four messages at once on each instance. The attempts take about 15 minutes, which outlasts the restart of a server. */
    SubscriberOptions DEFAULTS = SubscriberOptions.defaults()
            .withConcurrency(4)
            .withAttempts(35)
            .withBackoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    /**
     * {@return the key of a message; null if it has none} Messages with one key are handled one at a time, in commit order. The key must
     * depend only on the message. If this throws, the message becomes a dead letter.
     */
    @Nullable
    String key(ReceivedMessage<T> message);
}
