package io.coordination.spring.internal.message;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.channel.Body;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Applies the configuration to the application's calls. The starter's own messages have the type {@link Body}, and pass
 * unchanged.
 *
 * @param isConfigured whether a subscriber already has its final options
 * @param requireStore throws if the application has no store
 */
record ConfiguredSynchronizer(
        CrossInstanceSynchronizer target,
        SubscriberDefaults defaults,
        Predicate<Subscriber<?>> isConfigured,
        Runnable requireStore)
        implements CrossInstanceSynchronizer {

    @Override
    public CompletionStage<MessageId> publish(String topic, Object payload, PublishOptions options) {
        if (!(payload instanceof Body)) {
            requireStore.run();
        }
        return target.publish(topic, payload, options);
    }

    @Override
    public Subscription subscribe(Subscriber<?> subscriber) {
        if (subscriber.type() == Body.class) {
            return target.subscribe(subscriber);
        }
        requireStore.run();
        return target.subscribe(isConfigured.test(subscriber) ? subscriber : defaults.applyTo(subscriber));
    }

    @Override
    public SubscriberOptions optionsFor(String topic) {
        return defaults.optionsFor(topic);
    }

    @Override
    public void start() {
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
