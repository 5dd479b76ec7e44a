package io.coordination.causal;

import io.coordination.Transactions;
import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.causal.internal.MessageLog;
import io.coordination.causal.internal.Pausable;
import io.coordination.channel.Body;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the messages of selected topics after the caller's transaction has committed. The library's own messages,
 * whose payload is a {@link Body}, are sent immediately.
 */
final class TransactionalSynchronizer implements CrossInstanceSynchronizer, Pausable {

    private final CrossInstanceSynchronizer target;
    private final Map<String, Publishing> publishingByTopic;
    private final Publishing defaultPublishing;
    private final UnaryOperator<String> topicKeyResolver;
    private final BiPredicate<String, PublishOptions> isDurable;
    private final Supplier<@Nullable Throwable> startFailure;
    private final Transactions transactions;
    private final RefusalFactory refusalFactory;
    private final PayloadSerializer payloadSerializer;
    private final CommittedMessages committedMessages;
    private final @Nullable DurableMessages durableMessages;
    private final @Nullable DurablePublisher durablePublisher;
    private final @Nullable AbandonedMessages abandonedMessages;
    private final Duration shutdownTimeout;
    private final Executor workers = Workers.onDemand("coordination-end");
    private volatile boolean isStarted;
    private volatile boolean hasDurableTopic;

    TransactionalSynchronizer(PeerSynchronizer target, SynchronizerBuilder builder) {
        this.target = target;
        publishingByTopic = builder.topics;
        defaultPublishing = builder.defaultPublishing;
        topicKeyResolver = builder.topicKeyResolver;
        isDurable = Objects.requireNonNullElse(builder.isDurable, (topic, options) -> false);
        transactions = builder.transactions;
        startFailure = Objects.requireNonNullElse(builder.startFailure, () -> null);
        refusalFactory = new RefusalFactory(builder.allObservers());
        payloadSerializer = new PayloadSerializer(builder.codec, refusalFactory, builder.messaging);
        long maxUnhandledBytes = builder.settings.unhandledBytes();
        committedMessages =
                new CommittedMessages(target, refusalFactory, maxUnhandledBytes, CommittedMessages.Listener.NONE);
        hasDurableTopic = publishingByTopic.containsValue(Publishing.DURABLE);
        if (hasDurableTopic || (builder.isDurable != null && builder.outbox != null)) {
            Outbox outbox = Objects.requireNonNull(
                    builder.outbox, "Durable messages require an outbox: call SynchronizerBuilder.outbox");
            Scheduler scheduler =
                    builder.scheduler != null ? builder.scheduler : new SystemScheduler(builder.timeSource);
            durableMessages = new DurableMessages(
                    target,
                    target::isHandledByRunning,
                    refusalFactory,
                    maxUnhandledBytes,
                    builder.self,
                    outbox,
                    builder.timeSource,
                    scheduler);
            MessageLog log = builder.log;
            MessageCapacity logCapacity = new MessageCapacity(refusalFactory, maxUnhandledBytes);
            durablePublisher = new DurablePublisher(
                    durableMessages, log, target::findReceivers, transactions, refusalFactory.observers(), logCapacity);
            abandonedMessages =
                    new AbandonedMessages(durableMessages, Objects.requireNonNull(builder.lockManager, "locks"));
            if (log != null) {
                log.attach(new DelayedMessages(
                        this::isDurableTopic, payloadSerializer, durablePublisher, abandonedMessages));
            }
        } else {
            durableMessages = null;
            durablePublisher = null;
            abandonedMessages = null;
        }
        shutdownTimeout = builder.shutdownTimeout;
    }

    @Override
    public CompletionStage<MessageId> publish(String topic, Object payload, PublishOptions options) {
        if (payload instanceof Body || topic == null) {
            return target.publish(topic, payload, options);
        }
        // Serialize before the commit, because the caller may modify the payload later and should see a serialization
        // failure immediately
        Publishing publishing = publishingByTopic.getOrDefault(topicKeyResolver.apply(topic), defaultPublishing);
        if (publishing == Publishing.DURABLE || isDurable.test(topic, options)) {
            return payloadSerializer.publish(topic, payload, options, Envelope.MAX_PAYLOAD_BYTES, this::publishDurably);
        }
        Throwable failure = isStarted ? null : startFailure.get();
        if (failure != null) {
            String detail = "The links could not start. Correct the cause; this instance keeps trying.";
            throw refusalFactory.create(topic, Reason.NOT_JOINED, detail, failure);
        }
        return publishing == Publishing.NOW
                ? target.publish(topic, payload, options)
                : payloadSerializer.publish(
                        topic, payload, options, MessageSettings.LARGEST_PAYLOAD, this::publishAfterCommit);
    }

    private boolean isDurableTopic(String topic) {
        return publishingByTopic.get(topicKeyResolver.apply(topic)) == Publishing.DURABLE
                || isDurable.test(topic, PublishOptions.defaults());
    }

    private CompletionStage<MessageId> publishAfterCommit(String topic, Body payload, PublishOptions options) {
        PendingMessage message = new PendingMessage(topic, payload, options, committedMessages.capacity);
        Runnable unregister =
                transactions.afterCompletion(isCommitted -> committedMessages.onTransactionEnded(message, isCommitted));
        if (unregister != null) {
            message.stage().bindToCurrentTransaction();
            try {
                message.reserveCapacity();
            } catch (MessageRefusedException refused) {
                unregister.run();
                throw refused;
            }
        } else if (committedMessages.isEmpty()) {
            return target.publish(topic, payload, options);
        } else {
            // Queue behind any messages that the caller has committed earlier
            message.reserveCapacity();
            committedMessages.add(message);
        }
        return message.stage();
    }

    private CompletionStage<MessageId> publishDurably(String topic, Body payload, PublishOptions options) {
        DurablePublisher publisher = Objects.requireNonNull(durablePublisher);
        hasDurableTopic = true;
        if (isStarted) {
            // The first durable topic may have become known only after the start
            Objects.requireNonNull(abandonedMessages).start();
        }
        return publisher.publish(topic, payload, options);
    }

    @Override
    public Subscription subscribe(Subscriber<?> subscriber) {
        Inbox inbox = subscriber.options().inbox();
        if (abandonedMessages != null && inbox != null) {
            abandonedMessages.registerInbox(inbox);
        }
        return target.subscribe(subscriber);
    }

    @Override
    public void start() {
        target.start();
        isStarted = true;
        if (abandonedMessages != null && hasDurableTopic) {
            abandonedMessages.start();
        }
    }

    @Override
    public CompletableFuture<?> pause() {
        return durableMessages == null || abandonedMessages == null
                ? CompletableFuture.completedFuture(true)
                : CompletableFuture.allOf(durableMessages.pauseRemoval(), abandonedMessages.pause());
    }

    @Override
    public void resume() {
        if (durableMessages != null && abandonedMessages != null) {
            durableMessages.resumeRemoval();
            abandonedMessages.resume();
        }
    }

    @Override
    public MessagesStatus status() {
        return target.status();
    }

    @Override
    public CompletionStage<@Nullable Void> finish() {
        return CompletableFuture.runAsync(this::awaitPendingMessages, workers).thenCompose(settled -> target.finish());
    }

    private void awaitPendingMessages() {
        committedMessages.flush(shutdownTimeout);
        if (durableMessages != null) {
            durableMessages.flush(shutdownTimeout);
        }
    }

    @Override
    public void close() {
        awaitPendingMessages();
        if (durableMessages != null && abandonedMessages != null) {
            durableMessages.close();
            abandonedMessages.close();
        }
        target.close();
    }
}
