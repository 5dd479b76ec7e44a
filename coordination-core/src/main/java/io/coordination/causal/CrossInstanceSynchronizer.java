package io.coordination.causal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Publishes messages to all instances, and delivers the messages of all instances to subscribers in causal order: a
 * subscriber receives a message only after all messages that its publisher knew of.
 *
 * <p>Thread-safe.
 */
public interface CrossInstanceSynchronizer extends AutoCloseable {

    /**
     * {@return a stage that completes when the message is accepted} Publishes with {@link PublishOptions#defaults()}.
     */
    default CompletionStage<MessageId> publish(String topic, Object payload) {
        return publish(topic, payload, PublishOptions.defaults());
    }

    /**
     * Publishes a message to the subscribers of a topic on every instance, including this one. Blocks for at most
     * {@link PublishOptions#waitAtMost()}, and only if other instances are behind; never blocks in a handler. A message
     * that is published before this process has joined is sent once it joins.
     *
     * @param payload a value that the {@link PayloadCodec} can serialize
     * @return a stage that completes when the {@link PublishOptions#guarantee()} is met, and fails with
     *     {@link NotConfirmedException} if that takes too long
     * @throws MessageRefusedException if the message is not published
     */
    CompletionStage<MessageId> publish(String topic, Object payload, PublishOptions options);

    /**
     * {@return whether the message was published} Publishes only if that is possible immediately, and never waits for
     * capacity. Exceptions of the database, for a durable message, still reach the caller.
     */
    default boolean tryPublish(String topic, Object payload) {
        try {
            publish(topic, payload, PublishOptions.defaults().withWaitAtMost(Duration.ZERO));
            return true;
        } catch (MessageRefusedException refused) {
            return false;
        }
    }

    /**
     * Delivers the messages of a topic to a subscriber from now on, until the subscription is closed. After the start,
     * the first subscriber of a durable topic blocks until the other instances know of it. That takes a round trip, or
     * up to 6 s if one of them does not answer.
     *
     * @throws IllegalArgumentException if a subscriber with this name already exists, or if the subscriber has a
     *     {@link StateTransfer} and is added after {@link #start}
     */
    Subscription subscribe(Subscriber<?> subscriber);

    /**
     * {@return the configured options for subscribers of a topic} They apply to each option that a subscriber does not
     * set. The properties of a topic override the options of a subscriber bean, but not those that are passed to {@link #subscribe}.
     */
    default SubscriberOptions optionsFor(String topic) {
        return SubscriberOptions.defaults();
    }

    /** Starts joining the other instances. Idempotent. */
    void start();

    /** {@return the progress of this process and the other processes} */
    MessagesStatus status();

    /**
     * Stops delivering messages to subscribers; undelivered messages stay unhandled. Publishing remains possible until
     * {@link #close}.
     *
     * @return a stage that completes when the running handlers have ended
     */
    default CompletionStage<@Nullable Void> finish() {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Waits briefly until the other processes have received all messages of this process, notifies them that it is
     * leaving, and interrupts running handlers. The stages of messages that are not confirmed by then fail. Idempotent.
     */
    @Override
    void close();

    /** A subscription to a topic. Closing it does not stop running handlers. */
    @FunctionalInterface
    interface Subscription extends AutoCloseable {

        @Override
        void close();
    }
}
