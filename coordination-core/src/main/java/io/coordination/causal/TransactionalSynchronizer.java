package io.coordination.causal;

import io.coordination.Transactions;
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
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the messages of selected topics after the caller's transaction has committed. The library's own messages,
 * whose payload is a {@link Body}, are sent immediately.
 */
final class TransactionalSynchronizer implements CrossInstanceSynchronizer {

    private final CrossInstanceSynchronizer target;
    private final Map<String, Publishing> topics;
    private final UnaryOperator<String> topicKeyResolver;
    private final Transactions transactions;
    private final PayloadSerializer payloads;
    private final CommittedMessages committed;
    private final @Nullable DurableMessages durable;
    private final @Nullable AbandonedMessages abandoned;
    private final Duration shutdownTimeout;
    private final Executor workers = Workers.onDemand("coordination-end");

    TransactionalSynchronizer(PeerSynchronizer target, SynchronizerBuilder builder) {
        this.target = target;
        topics = builder.topics;
        topicKeyResolver = builder.topicKeyResolver;
        transactions = builder.transactions;
        RefusalFactory refusals = new RefusalFactory(builder.allObservers());
        payloads = new PayloadSerializer(builder.codec, refusals);
        long bytes = builder.settings.unhandledBytes();
        committed = new CommittedMessages(target, refusals, bytes);
        if (topics.containsValue(Publishing.DURABLE)) {
            Outbox outbox = Objects.requireNonNull(
                    builder.outbox, "Durable messages require an outbox: call SynchronizerBuilder.outbox");
            Scheduler scheduler = builder.scheduler != null ? builder.scheduler : new SystemScheduler(builder.time);
            durable = new DurableMessages(
                    target, target::isHandledByRunning, refusals, bytes, builder.self, outbox, builder.time, scheduler);
            abandoned = new AbandonedMessages(durable, Objects.requireNonNull(builder.locks, "locks"));
        } else {
            durable = null;
            abandoned = null;
        }
        shutdownTimeout = builder.farewell;
    }

    @Override
    public CompletionStage<MessageId> publish(String topic, Object payload, PublishOptions options) {
        Publishing publishing = payload instanceof Body ? null : topics.get(topicKeyResolver.apply(topic));
        if (publishing == null) {
            return target.publish(topic, payload, options);
        }
        boolean isDurable = publishing == Publishing.DURABLE;
        int maxPayloadSize = isDurable ? Envelope.MAX_PAYLOAD_BYTES : MessageSettings.LARGEST_PAYLOAD;
        // Serialize before the commit: the caller may modify the payload later, and sees a serialization failure
        // immediately
        PendingMessage message = new PendingMessage(topic, payloads.write(topic, payload, maxPayloadSize), options);
        return isDurable && durable != null ? publishDurably(durable, message) : publishAfterCommit(message);
    }

    private CompletionStage<MessageId> publishAfterCommit(PendingMessage message) {
        Runnable unregister =
                transactions.afterCompletion(isCommitted -> committed.onTransactionEnded(message, isCommitted));
        if (unregister != null) {
            message.stage().bindToCurrentTransaction();
            try {
                committed.reserve(message);
            } catch (MessageRefusedException refused) {
                unregister.run();
                throw refused;
            }
        } else if (committed.isEmpty()) {
            return target.publish(message.topic(), message.payload(), message.options());
        } else {
            // Queue behind any messages that the caller has committed earlier
            committed.reserve(message);
            committed.add(message);
        }
        return message.stage();
    }

    private CompletionStage<MessageId> publishDurably(DurableMessages sender, PendingMessage message) {
        PendingMessage written = sender.write(message);
        if (transactions.afterCompletion(isCommitted -> sender.onTransactionEnded(written, isCommitted)) != null) {
            message.stage().bindToCurrentTransaction();
        } else {
            sender.add(written);
        }
        return message.stage();
    }

    @Override
    public Subscription subscribe(Subscriber<?> subscriber) {
        Inbox inbox = subscriber.options().inbox();
        if (abandoned != null && inbox != null) {
            abandoned.watch(inbox);
        }
        return target.subscribe(subscriber);
    }

    @Override
    public void start() {
        target.start();
        if (abandoned != null) {
            abandoned.start();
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
        committed.settle(shutdownTimeout);
        if (durable != null) {
            durable.settle(shutdownTimeout);
        }
    }

    @Override
    public void close() {
        awaitPendingMessages();
        if (durable != null && abandoned != null) {
            durable.close();
            abandoned.close();
        }
        target.close();
    }
}
