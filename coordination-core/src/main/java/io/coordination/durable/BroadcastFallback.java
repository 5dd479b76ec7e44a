package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.CrossInstanceSynchronizer.Subscription;
import io.coordination.causal.Inbox;
import io.coordination.causal.Inbox.Handling;
import io.coordination.causal.MessageHandler;
import io.coordination.causal.MessageId;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.causal.internal.HandlerInvocation;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * A fallback that also subscribes a listener to the broadcast, used if it is unknown at startup whether the database
 * has the log tables. The first message triggers another check. If the tables exist, the subscription is closed.
 */
final class BroadcastFallback<T> implements MessageHandler<T>, Inbox {

    private final Subscriber<T> subscriber;
    private final LocalTopics topics;
    private final CompletableFuture<Subscription> subscription = new CompletableFuture<>();

    private BroadcastFallback(Subscriber<T> subscriber, LocalTopics topics) {
        this.subscriber = subscriber;
        this.topics = topics;
    }

    static <T> void subscribe(Subscriber<T> subscriber, CrossInstanceSynchronizer broadcast, LocalTopics topics) {
        BroadcastFallback<T> fallback = new BroadcastFallback<>(subscriber, topics);
        SubscriberOptions options = subscriber.options();
        SubscriberOptions fallbackOptions = options.inbox() == null ? options : options.withInbox(fallback);
        Subscriber<T> substitute = new Subscriber<>(
                subscriber.name(), subscriber.topic(), subscriber.type(), fallback, fallbackOptions, null, null);
        fallback.subscription.complete(topics.waivers.subscribe(broadcast, substitute));
    }

    private boolean isNeeded() {
        boolean isNeeded = !topics.hasTables();
        if (!isNeeded) {
            Object unused = subscription.thenAccept(Subscription::close);
        }
        return isNeeded;
    }

    @Override
    public void handle(ReceivedMessage<T> message) throws Exception {
        if (isNeeded()) {
            subscriber.handler().handle(message);
        }
    }

    @Override
    public boolean handleOnce(String name, MessageId message, Handling handling) throws Exception {
        return !isNeeded() || inbox().handleOnce(name, message, new HandlerInvocation(subscriber.handler(), handling));
    }

    @Override
    public void forget(ProcessId sender) {
        inbox().forget(sender);
    }

    private Inbox inbox() {
        return Objects.requireNonNull(subscriber.options().inbox());
    }
}
