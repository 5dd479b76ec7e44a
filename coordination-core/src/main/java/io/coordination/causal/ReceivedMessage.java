package io.coordination.causal;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message as delivered to a subscriber.
 *
 * @param clock the vector clock, which counts this message and all messages known to its publisher, per process.
 *     Messages from before this process joined may be missing. If this process has skipped messages from the publisher,
 *     the clock also counts the messages that the skipped messages may have depended on
 * @param attempt 1 for the first call of the handler, incremented after each failure
 * @param toPrevious {@link ClockOrder#AFTER} if this message happened after the subscriber's previous message,
 *     {@link ClockOrder#CONCURRENT} if not, or null for the first message
 * @param headers the headers that the publisher has set, with those of its trace and its context
 */
public record ReceivedMessage<T>(
        String topic,
        T payload,
        MessageId id,
        VectorClock clock,
        int attempt,
        @Nullable ClockOrder toPrevious,
        Map<String, String> headers) {

    /** Creates a message without headers. */
    public ReceivedMessage(
            String topic, T payload, MessageId id, VectorClock clock, int attempt, @Nullable ClockOrder toPrevious) {
        this(topic, payload, id, clock, attempt, toPrevious, Map.of());
    }

    /**
     * Compares this message with another message delivered to this process. If the sender of the earlier message has
     * left permanently, the result may be {@link ClockOrder#CONCURRENT}.
     *
     * @return {@link ClockOrder#BEFORE} if this message happened before the other message
     */
    public ClockOrder order(ReceivedMessage<?> other) {
        if (id.equals(other.id)) {
            return ClockOrder.EQUAL;
        }
        if (includes(other.clock, id)) {
            return ClockOrder.BEFORE;
        }
        return includes(clock, other.id) ? ClockOrder.AFTER : ClockOrder.CONCURRENT;
    }

    private static boolean includes(VectorClock clock, MessageId id) {
        return clock.get(id.sender().toString()) >= id.number();
    }
}
