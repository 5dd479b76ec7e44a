package io.coordination.causal.internal;

import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import java.util.Map;
import java.util.function.BiConsumer;

/** The steps of a durable {@code publish}, for a message that enters the log later and on any instance. Thread-safe. */
public interface DelayedPublisher {

    /** May block briefly, to find out whether another instance has made the topic durable. */
    boolean isDurable(String topic);

    /** Checks and serializes a payload, adds the headers of its type and context, and passes both to the store. */
    void serialize(String topic, Object payload, Map<String, String> headers, BiConsumer<Body, Headers> store);

    /** Whether a message that enters the log now also needs a row in the outbox. Does not block. */
    boolean needsBroadcast(String topic);

    /** Counts a committed message, and broadcasts it if necessary. Blocks while the broadcast is full. */
    void onCommitted(Outbox.Row row, MessageId id, boolean hasOutboxRow);
}
