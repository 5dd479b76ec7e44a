package io.coordination.spring.internal.message;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.channel.Body;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.store.MissingStore;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The synchronizer that the application gets. It applies the configuration, and opens the links on their first use.
 * The starter's own messages have the type {@link Body}, and need neither options nor a store.
 *
 * @param topicOptions returns the configured options of a topic
 * @param links null if they start with the application
 * @param isJoining whether this instance has yet to join the others for the first time
 */
record ConfiguredSynchronizer(
        CrossInstanceSynchronizer target,
        Function<String, SubscriberOptions> topicOptions,
        @Nullable MissingStore missingStore,
        @Nullable StartGate links,
        BooleanSupplier isJoining)
        implements CrossInstanceSynchronizer {

    /** Does not wait for the links. A message is sent once this instance has joined, if its publisher allows any wait. */
    @Override
    public CompletionStage<MessageId> publish(String topic, Object payload, PublishOptions options) {
        if (!(payload instanceof Body)) {
            requireStore();
        }
        if (links == null) {
            return target.publish(topic, payload, options);
        }
        links.open();
        boolean wouldBeRefused = options.waitAtMost().isZero() && isJoining.getAsBoolean();
        return target.publish(topic, payload, wouldBeRefused ? options.withWaitAtMost(Duration.ofNanos(1)) : options);
    }

    /** Waits for the links, because the subscriber must get each message that is published after this call. */
    @Override
    public Subscription subscribe(Subscriber<?> subscriber) {
        boolean isOwn = subscriber.type() == Body.class;
        if (!isOwn) {
            requireStore();
        }
        Subscriber<?> configured = isOwn
                ? subscriber
                : subscriber.withOptions(subscriber.options().orElse(optionsFor(subscriber.topic())));
        awaitLinks();
        return target.subscribe(configured);
    }

    private void requireStore() {
        if (missingStore != null) {
            throw MissingStore.failure("A message");
        }
    }

    private void awaitLinks() {
        if (links != null) {
            links.openAndAwait();
        }
    }

    @Override
    public SubscriberOptions optionsFor(String topic) {
        return topicOptions.apply(topic);
    }

    @Override
    public void start() {
        awaitLinks();
        target.start();
    }

    @Override
    public MessagesStatus status() {
        return target.status();
    }

    @Override
    public CompletionStage<@Nullable Void> finish() {
        return target.finish();
    }

    @Override
    public void close() {
        target.close();
    }
}
