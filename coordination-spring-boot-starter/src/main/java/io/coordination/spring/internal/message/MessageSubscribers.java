package io.coordination.spring.internal.message;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.durable.OncePerApplication;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.properties.TopicSettings;
import io.coordination.spring.method.SubscriberRegistry;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

/** The application's subscribers, both annotated methods and beans. They subscribe before the synchronizer starts. */
public final class MessageSubscribers implements SubscriberRegistry {

    private static final Logger log = LoggerFactory.getLogger(MessageSubscribers.class);

    /** Twice the time that an instance waits for links before it starts without the other instances. */
    private static final long JOIN_TIMEOUT_SECONDS = 10;

    private final ObjectProvider<CrossInstanceSynchronizer> synchronizers;
    private final ObjectProvider<Subscriber<?>> beans;
    private final TopicSettings topics;
    private final OnceRequirements onceRequirements;
    private final SubscriberTypes types;
    private final List<Subscriber<?>> subscribers = new ArrayList<>();
    private volatile @Nullable CrossInstanceSynchronizer startedSynchronizer;
    private volatile boolean startsOnFirstUse;
    private volatile CompletableFuture<Boolean> joined = CompletableFuture.completedFuture(true);

    public MessageSubscribers(
            ObjectProvider<CrossInstanceSynchronizer> synchronizers,
            ObjectProvider<Subscriber<?>> beans,
            TopicSettings topics,
            OnceRequirements onceRequirements,
            SubscriberTypes types) {
        this.types = types;
        this.onceRequirements = onceRequirements;
        this.synchronizers = synchronizers;
        this.beans = beans;
        this.topics = topics;
    }

    @Override
    public void add(Subscriber<?> subscriber) {
        subscribers.add(subscriber);
    }

    @Override
    public @Nullable String findOncePerApplicationProblem(String topic) {
        return onceRequirements.findProblem(topic);
    }

    @Override
    public @Nullable String findTypeProblem(String subscriber, Type type) {
        return types.findProblem(subscriber, type);
    }

    @Override
    public int defaultAttempts() {
        return onceRequirements.properties().attempts();
    }

    @Override
    public boolean hasStrictTransactions() {
        return onceRequirements.properties().strictTransactions();
    }

    /**
     * Registers an observer so that startup waits until the synchronizer has joined the other instances. Other
     * instances do not retain messages for an instance that has not joined.
     */
    public void observeJoin(SynchronizerBuilder builder) {
        joined = new CompletableFuture<>();
        builder.observer(new MessageObserver() {
            @Override
            public void joined() {
                joined.complete(true);
            }
        });
    }

    /** Returns a synchronizer that opens the gate. Its start then lasts until it has joined, so that a shutdown does not lose its first messages. */
    public CrossInstanceSynchronizer startOnFirstUse(CrossInstanceSynchronizer synchronizer, StartGate links) {
        startsOnFirstUse = true;
        return new OnDemandSynchronizer(synchronizer, links, () -> startedSynchronizer == null || !joined.isDone());
    }

    public boolean hasSubscribers() {
        return !subscribers.isEmpty();
    }

    /** Returns the subscribers that use an inbox. The list is complete only after startup. */
    public List<Subscriber<?>> getSubscribersWithInbox() {
        return subscribers.stream()
                .filter(subscriber -> subscriber.options().inbox() != null)
                .toList();
    }

    /**
     * Registers the subscribers and starts the synchronizer.
     *
     * @param isIsolated whether other instances exist but this instance has no links to them
     */
    public void start(boolean isIsolated) {
        beans.orderedStream().forEach(this::addBean);
        topics.validate(subscribers.stream().map(Subscriber::topic).collect(Collectors.toSet()));
        // An application without subscribers may have several synchronizers
        CrossInstanceSynchronizer synchronizer =
                hasSubscribers() ? synchronizers.getObject() : synchronizers.getIfUnique();
        if (synchronizer != null) {
            subscribers.forEach(subscriber -> synchronizer.subscribe(topics.configure(subscriber)));
            synchronizer.start();
            startedSynchronizer = synchronizer;
        }
        if ((hasSubscribers() || startsOnFirstUse)
                && !joined.completeOnTimeout(false, JOIN_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .join()) {
            log.warn(
                    "This instance has not joined the others within {} s."
                            + " It is starting anyway, and may miss messages until it has joined."
                            + " See /actuator/coordination for its links.",
                    JOIN_TIMEOUT_SECONDS);
        }
        if (isIsolated && hasSubscribers()) {
            log.warn("Messages reach only this instance, because it knows of no other instances."
                    + " Keep coordination.peers.enabled on, list the instances in"
                    + " coordination.peers.members, or ignore this warning if there is only one instance.");
        }
        types.warnAboutAmbiguous(subscribers);
    }

    private void addBean(Subscriber<?> subscriber) {
        String problem = subscriber.handler() instanceof OncePerApplication
                ? onceRequirements.findProblem(subscriber.topic())
                : null;
        problem = problem != null ? problem : findTypeProblem(subscriber.name(), subscriber.type());
        if (problem != null) {
            throw new IllegalStateException("The subscriber \"" + subscriber.name() + "\" cannot start: " + problem);
        }
        SubscriberOptions options = subscriber.options();
        subscribers.add(
                options.equals(SubscriberOptions.defaults())
                        ? subscriber.withOptions(options.withAttempts(defaultAttempts()))
                        : subscriber);
    }

    public CompletionStage<@Nullable Void> finish() {
        CrossInstanceSynchronizer synchronizer = startedSynchronizer;
        return synchronizer == null
                ? CompletableFuture.completedFuture(null)
                : synchronizer.finish().whenComplete((done, failure) -> synchronizer.close());
    }
}
