package io.coordination.durable;

import io.coordination.Internal;
import io.coordination.causal.MessageId;
import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import org.jspecify.annotations.Nullable;

/**
 * A committed message in the log of its topic.
 *
 * @param key the unique key of the message in the log. Unlike the position, it is never used for another message, even after a failover or in another database. Empty if the store does not report it
 * @param position the gapless position in the topic, starting at 1
 * @param redelivery null if the message is for all listeners
 * @hidden
 */
@Internal
public record LogEntry(
        String key,
        long position,
        MessageId id,
        Body payload,
        @Nullable Redelivery redelivery,
        Headers headers) {

    /** Creates an entry without a key and without headers. */
    public LogEntry(long position, MessageId id, Body payload, @Nullable Redelivery redelivery) {
        this("", position, id, payload, redelivery, Headers.NONE);
    }

    LogEntry withHeaders(Headers value) {
        return new LogEntry(key, position, id, payload, redelivery, value);
    }

    /**
     * Marks an entry as the redelivery of a dead letter to the listener that failed to handle it.
     *
     * @param node the node id, or empty for any instance
     * @hidden
     */
    public record Redelivery(String deadLetter, String listener, String node) {}
}
