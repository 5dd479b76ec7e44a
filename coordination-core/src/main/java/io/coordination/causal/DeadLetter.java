package io.coordination.causal;

import io.coordination.channel.Body;
import java.util.Map;

/**
 * A message that a subscriber has failed to handle.
 *
 * @param attempts the number of times the handler was called; 0 if the payload could not be read
 * @param headers all headers, including the library's own. A redelivery needs them
 */
public record DeadLetter(
        String subscriber,
        String topic,
        MessageId id,
        Body payload,
        int attempts,
        Throwable cause,
        Map<String, String> headers) {

    /** Creates a dead letter without headers. */
    public DeadLetter(String subscriber, String topic, MessageId id, Body payload, int attempts, Throwable cause) {
        this(subscriber, topic, id, payload, attempts, cause, Map.of());
    }
}
