package io.coordination.causal;

import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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

    /** Ignores the library's own headers, so that a copy made with the constructor without headers can be equal. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DeadLetter letter && comparedValues().equals(letter.comparedValues());
    }

    @Override
    public int hashCode() {
        return comparedValues().hashCode();
    }

    private List<Object> comparedValues() {
        return Arrays.asList(
                subscriber,
                topic,
                id,
                payload,
                attempts,
                cause,
                Headers.of(headers).withoutOwn());
    }
}
