package io.coordination.durable;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.StateTransfer;
import io.coordination.causal.Subscriber;
import io.coordination.runtime.internal.Futures;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the subscribers of durable topics from the log, and delegates everything else to the broadcast synchronizer.
 * That synchronizer also serves subscribers added after startup, whose names may never be used again, and subscribers
 * with a {@link StateTransfer}, whose snapshots are tied to the broadcast.
 */
final class LogSynchronizer implements CrossInstanceSynchronizer {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.durable");
    private static final Duration HANDLER_SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration DATABASE_SHUTDOWN_TIMEOUT = Duration.ofSeconds(1);

    private final CrossInstanceSynchronizer broadcast;
    private final LocalTopics topics;

    private final Backlogs backlogs;

    /** The subscribers that read the log, by name. */
    private final Map<String, Subscriber<?>> subscribers = new ConcurrentSkipListMap<>();

    private final Semaphore isolation = new Semaphore(1);
    private final AtomicBoolean isStarted = new AtomicBoolean();
    private final AtomicBoolean isClosed = new AtomicBoolean();

    LogSynchronizer(CrossInstanceSynchronizer broadcast, LocalTopics topics, Backlogs backlogs) {
        this.broadcast = broadcast;
        this.topics = topics;

        this.backlogs = backlogs;
    }

    @Override
    public CompletionStage<MessageId> publish(String topic, Object payload, PublishOptions options) {
        return broadcast.publish(topic, payload, options);
    }

    @Override
    public Subscription subscribe(Subscriber<?> subscriber) {
        String name = subscriber.name();
        boolean readsLog = !isStarted.get()
                && topics.topicsByName.containsKey(subscriber.topic())
                && subscriber.transfer() == null;
        if (!readsLog && subscriber.handler() instanceof OncePerApplication) {
            throw new IllegalArgumentException("The subscriber \"" + name
                    + "\" runs once for the application. It must subscribe to a durable topic, before"
                    + " startup, and without a state transfer.");
        }
        if (subscribers.containsKey(name)
                || (readsLog
                        && broadcast.status().subscribers().stream()
                                .anyMatch(other -> other.name().equals(name)))) {
            throw new IllegalArgumentException(
                    "There is already a subscriber named \"" + name + "\". Choose a different name.");
        }
        if (!readsLog) {
            return topics.waivers.subscribe(broadcast, subscriber);
        }
        Runnable withdrawType = topics.context.messaging().declare(subscriber.topic(), subscriber.type());
        subscribers.put(name, subscriber);
        return () -> {
            if (subscribers.remove(name, subscriber)) {
                withdrawType.run();
                unsubscribe(subscriber);
            }
        };
    }

    private void unsubscribe(Subscriber<?> subscriber) {
        for (DurableTopic topic : topics.topicsByName.values()) {
            List<LogListener> removed = topic.listeners.stream()
                    .filter(listener -> listener.invoker().subscriber.equals(subscriber))
                    .toList();
            topic.listeners.removeAll(removed);
            removed.forEach(listener -> {
                Object unused = listener.stop();
            });
        }
    }

    @Override
    public void start() {
        if (isStarted.getAndSet(true) || isClosed.get()) {
            return;
        }
        for (DurableTopic topic : topics.topicsByName.values()) {
            List<Subscriber<?>> topicSubscribers = subscribers.values().stream()
                    .filter(subscriber -> subscriber.topic().equals(topic.name))
                    .toList();
            List<Type> types =
                    topicSubscribers.stream().map(Subscriber::type).distinct().toList();
            topicSubscribers.forEach(subscriber -> topic.listeners.add(createListener(subscriber, types, topic)));
            broadcast.subscribe(BroadcastImporter.subscriber(topic.name, topics));
        }
        topics.start();
        broadcast.start();
    }

    private <T> LogListener createListener(Subscriber<T> subscriber, List<Type> topicTypes, DurableTopic topic) {
        ListenerInvoker<T> invoker = new ListenerInvoker<>(
                subscriber,
                topicTypes,
                topic.types,
                topic.recentProgress,
                isolation,
                topics.context,
                backlogs::recordCause);
        if (subscriber.handler() instanceof OncePerApplication<T> handler) {
            return new SharedListener<>(invoker, handler, topics.pollExecutor);
        }
        if (subscriber.options().concurrency() > 1) {
            log.info(
                    "The listener \"{}\" handles one message at a time because its topic is durable."
                            + " Use oncePerApplication and a key to handle messages concurrently.",
                    subscriber.name());
        }
        return new InstanceListener<>(invoker, topic.scanner);
    }

    @Override
    public MessagesStatus status() {
        MessagesStatus status = broadcast.status();
        Map<String, SubscriberProgress> progressByName = new TreeMap<>();
        status.subscribers().stream()
                .filter(progress -> !BroadcastImporter.isImporter(progress))
                .forEach(progress -> progressByName.put(progress.name(), progress));
        topics.allListeners()
                .map(LogListener::progress)
                .forEach(progress -> progressByName.put(progress.name(), progress));
        return new MessagesStatus(
                status.process(),
                status.state(),
                status.clock(),
                status.members(),
                List.copyOf(progressByName.values()),
                status.heldBack(),
                status.heldBackMessages(),
                status.bufferedBytes(),
                status.unhandledMessages(),
                status.keptBytes());
    }

    /** Stops the listeners first, because they may publish. */
    @Override
    public CompletionStage<@Nullable Void> finish() {
        return stopListeners().thenComposeAsync(stopped -> broadcast.finish(), topics.executor);
    }

    private CompletableFuture<@Nullable Void> stopListeners() {
        return CompletableFuture.allOf(topics.allListeners().map(this::stop).toArray(CompletableFuture[]::new));
    }

    /** Waits for running handlers, but only briefly for the database, which may be unresponsive. */
    private CompletableFuture<@Nullable Void> stop(LogListener listener) {
        CompletableFuture<@Nullable Void> stopped = listener.stop().copy();
        if (listener.invoker().isExiting()) {
            stopped.complete(null);
        }
        completeWhenIdle(listener, stopped, false);
        return stopped;
    }

    private void completeWhenIdle(LogListener listener, CompletableFuture<@Nullable Void> stopped, boolean wasIdle) {
        boolean isIdle = !listener.invoker().isRunning() || listener.invoker().isExiting();
        if (isIdle && wasIdle) {
            stopped.complete(null);
        } else if (!stopped.isDone()) {
            long nextCheckAt = topics.context.time().nanos() + DATABASE_SHUTDOWN_TIMEOUT.toNanos();
            topics.context.scheduler().at(nextCheckAt, () -> completeWhenIdle(listener, stopped, isIdle));
        }
    }

    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        Futures.await(stopListeners(), HANDLER_SHUTDOWN_TIMEOUT);
        topics.allListeners().forEach(listener -> listener.invoker().interruptAll());
        CompletableFuture<@Nullable Void> departure = topics.leave();
        topics.waivers.close();
        broadcast.close();
        Futures.await(departure, DATABASE_SHUTDOWN_TIMEOUT);
    }
}
