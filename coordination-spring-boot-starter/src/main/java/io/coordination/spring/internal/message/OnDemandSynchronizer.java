package io.coordination.spring.internal.message;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.CrossInstanceSynchronizer.Subscription;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Subscriber;
import io.coordination.spring.internal.lifecycle.StartGate;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Opens the links when the application first publishes or subscribes. Thread-safe. */
final class OnDemandSynchronizer implements CrossInstanceSynchronizer {

    private final CrossInstanceSynchronizer target;
    private final StartGate links;
    private final BooleanSupplier isStarting;

    /** @param isStarting whether this instance has yet to join the others for the first time */
    OnDemandSynchronizer(CrossInstanceSynchronizer target, StartGate links, BooleanSupplier isStarting) {
        this.target = target;
        this.links = links;
        this.isStarting = isStarting;
    }

    /** Does not wait for the links. A message is sent once this instance has joined, if its publisher allows any wait. */
    @Override
    public CompletionStage<MessageId> publish(String topic, Object payload, PublishOptions options) {
        links.open();
        boolean wouldBeRefused = options.waitAtMost().isZero() && isStarting.getAsBoolean();
        return target.publish(topic, payload, wouldBeRefused ? options.withWaitAtMost(Duration.ofNanos(1)) : options);
    }

    /** Waits for the links, because the subscriber must get each message that is published after this call. */
    @Override
    public Subscription subscribe(Subscriber<?> subscriber) {
        links.openAndAwait();
        return target.subscribe(subscriber);
    }

    @Override
    public void start() {
        links.openAndAwait();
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
