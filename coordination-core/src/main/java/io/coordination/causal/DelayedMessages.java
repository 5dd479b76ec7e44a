package io.coordination.causal;

import io.coordination.causal.internal.DelayedPublisher;
import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Runs the steps of {@link DurablePublisher} separately, for timers. */
record DelayedMessages(
        Predicate<String> durableTopics,
        PayloadSerializer serializer,
        DurablePublisher publisher,
        AbandonedMessages abandonedMessages)
        implements DelayedPublisher {

    @Override
    public boolean isDurable(String topic) {
        return durableTopics.test(topic);
    }

    @Override
    public void serialize(String topic, Object payload, Map<String, String> headers, BiConsumer<Body, Headers> store) {
        headers.keySet().forEach(Headers::requireNotReserved);
        PublishOptions options = PublishOptions.defaults().withHeaders(headers);
        serializer.publish(topic, payload, options, Envelope.MAX_PAYLOAD_BYTES, (sameTopic, body, completed) -> {
            store.accept(body, Headers.of(completed.headers()));
            return true;
        });
    }

    @Override
    public boolean needsBroadcast(String topic) {
        return publisher.needsBroadcast(topic);
    }

    @Override
    public void onCommitted(Outbox.Row row, MessageId id, boolean hasOutboxRow) {
        // The first durable topic may have become known only after the start
        abandonedMessages.start();
        if (hasOutboxRow || needsBroadcast(row.topic())) {
            publisher.broadcastCommitted(row);
        } else {
            publisher.reportPublished(row.topic(), id, row.payload());
        }
    }
}
