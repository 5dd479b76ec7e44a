package io.coordination.durable;

import io.coordination.causal.MessageId;
import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message of a durable topic that a listener has failed to handle. It stays in the database until it is redelivered
 * or discarded.
 *
 * @param id the id of this dead letter
 * @param node the node id of the instance on which the last attempt failed
 * @param attempts how many times the listener was called; 0 if the payload or its key could not be read
 * @param error the type and message of the last exception, which may contain user data
 * @param headers all headers of the message, including the library's own
 */
public record StoredDeadLetter(
        String id,
        String topic,
        String listener,
        String node,
        MessageId message,
        Body payload,
        int attempts,
        String error,
        Instant failedAt,
        Map<String, String> headers) {

    /** Creates a dead letter without headers. */
    public StoredDeadLetter(
            String id,
            String topic,
            String listener,
            String node,
            MessageId message,
            Body payload,
            int attempts,
            String error,
            Instant failedAt) {
        this(id, topic, listener, node, message, payload, attempts, error, failedAt, Map.of());
    }

    /** Ignores the library's own headers, so that a copy made with the constructor without headers can be equal. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StoredDeadLetter letter && comparedValues().equals(letter.comparedValues());
    }

    @Override
    public int hashCode() {
        return comparedValues().hashCode();
    }

    private List<Object> comparedValues() {
        return Arrays.asList(
                id,
                topic,
                listener,
                node,
                message,
                payload,
                attempts,
                error,
                failedAt,
                Headers.of(headers).withoutOwn());
    }
}
