package io.coordination.causal;

import io.coordination.causal.Outbox.Row;
import io.coordination.channel.Body;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message that is sent after a commit.
 *
 * @param stage the stage returned to the caller
 * @param row the message in the outbox, or null if it is not durable
 * @param capacity the limit against which the message counts while it waits
 */
record PendingMessage(
        String topic,
        Body payload,
        PublishOptions options,
        CommitStage<MessageId> stage,
        @Nullable Row row,
        MessageCapacity capacity) {

    PendingMessage(String topic, Body payload, PublishOptions options, MessageCapacity capacity) {
        this(topic, payload, options, new CommitStage<>(), null, capacity);
    }

    static PendingMessage of(Row stored, MessageCapacity capacity) {
        PublishOptions options = PublishOptions.defaults().withHeaders(stored.headers());
        return new PendingMessage(stored.topic(), stored.payload(), options, capacity).withRow(stored);
    }

    PendingMessage withRow(Row value) {
        return new PendingMessage(topic, payload, options, stage, value, capacity);
    }

    void reserveCapacity() {
        capacity.reserve(topic, payload, options);
    }

    void releaseCapacity() {
        capacity.release(payload, options);
    }

    /** Returns a copy with the id that the message has in the outbox. */
    PendingMessage withId(MessageId id) {
        Row current = Objects.requireNonNull(row);
        Row claimed = new Row(current.key(), current.owner(), id, topic, payload, current.headers());
        return new PendingMessage(topic, Envelope.durable(id, payload), options, stage, claimed, capacity);
    }

    /**
     * Returns the exception with which the stage fails if this process does not publish the message. For a durable
     * message, the exception explains that the message is not lost.
     */
    Throwable toPublishFailure(Throwable failure) {
        MessageId id = row == null ? null : row.id();
        return id == null
                ? failure
                : new NotConfirmedException(
                        id, "is in the outbox. Another instance will send it, or this one after a restart.");
    }
}
