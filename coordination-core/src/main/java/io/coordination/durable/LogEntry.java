package io.coordination.durable;

import io.coordination.causal.MessageId;
import io.coordination.channel.Body;
import org.jspecify.annotations.Nullable;

/**
 * A committed message in the log of its topic.
 *
 * @param position 1 for the first message of the topic, without gaps
 * @param redelivery null if the message is for all listeners
 */
public record LogEntry(
        long position, MessageId id, Body payload, @Nullable Redelivery redelivery) {

    /**
     * Addresses a dead letter to the listener that has failed.
     *
     * @param node empty for any instance
     */
    public record Redelivery(String deadLetter, String listener, String node) {}
}
