package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.Transactions;
import io.coordination.causal.internal.MessageLog;
import io.coordination.channel.Body;
import io.coordination.runtime.Observers;
import io.coordination.work.internal.Headers;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores a durable message in the caller's transaction, and decides whether it is broadcast after the commit. With a
 * {@link MessageLog}, that is necessary only while some subscriber does not read the log. Thread-safe.
 *
 * @param receivers supplies the other processes that a broadcast would reach, or null while some may be unknown
 * @param logCapacity separate from the capacity of the broadcast, which may be full while the log accepts messages
 */
record DurablePublisher(
        DurableMessages sender,
        @Nullable MessageLog log,
        Supplier<@Nullable List<ProcessId>> receivers,
        Transactions transactions,
        Observers<MessageObserver> observers,
        MessageCapacity logCapacity) {

    CompletionStage<MessageId> publish(String topic, Body payload, PublishOptions options) {
        if (log == null) {
            return store(new PendingMessage(topic, payload, options, sender.queue.capacity), this::addToOutbox);
        }
        log.requireTables();
        return needsBroadcast(topic)
                ? store(
                        new PendingMessage(topic, payload, options, sender.queue.capacity),
                        message -> addToLogAndOutbox(log, message))
                : store(new PendingMessage(topic, payload, options, logCapacity), message -> addToLog(log, message));
    }

    /**
     * A message that has been written.
     *
     * @param onOutcome receives whether its transaction was committed
     * @param result the stage for the caller
     */
    private record Stored(Consumer<Boolean> onOutcome, CompletionStage<MessageId> result) {}

    private CompletionStage<MessageId> store(PendingMessage message, Function<PendingMessage, Stored> write) {
        message.reserveCapacity();
        Stored stored;
        try {
            stored = write.apply(message);
        } catch (RuntimeException | Error failure) {
            message.releaseCapacity();
            throw failure;
        }
        if (transactions.afterCompletion(stored.onOutcome()) != null) {
            message.stage().bindToCurrentTransaction();
        } else {
            stored.onOutcome().accept(true);
        }
        return stored.result();
    }

    private Stored addToOutbox(PendingMessage message) {
        Outbox.Row row = sender.outbox.add(sender.self, message.topic(), message.payload(), headersOf(message));
        return new Stored(
                isCommitted -> sender.queue.onTransactionEnded(message.withRow(row), isCommitted), message.stage());
    }

    private Stored addToLogAndOutbox(MessageLog log, PendingMessage message) {
        MessageLog.Entry entry =
                log.appendWithOutboxRow(sender.self, message.topic(), message.payload(), headersOf(message));
        return new Stored(
                isCommitted ->
                        sender.queue.onTransactionEnded(message.withRow(entry.row()), isStored(entry, isCommitted)),
                toResult(log, message, entry));
    }

    private Stored addToLog(MessageLog log, PendingMessage message) {
        MessageLog.Entry entry = log.append(sender.self, message.topic(), message.payload(), headersOf(message));
        Consumer<Boolean> onOutcome = isCommitted -> {
            boolean isStored = isStored(entry, isCommitted);
            // A subscriber that was added before the commit must receive the message too
            if (isStored && !needsBroadcast(message.topic())) {
                completeWithoutBroadcast(message, entry.id());
            } else {
                sender.queue.onTransactionEnded(message.withRow(entry.row()), isStored);
            }
        };
        return new Stored(onOutcome, toResult(log, message, entry));
    }

    private static boolean isStored(MessageLog.Entry entry, boolean isCommitted) {
        return isCommitted && !entry.isUndone().getAsBoolean();
    }

    boolean needsBroadcast(String topic) {
        List<ProcessId> processes = receivers.get();
        return log == null || processes == null || !log.isSufficient(topic, processes);
    }

    private void completeWithoutBroadcast(PendingMessage message, MessageId id) {
        message.stage().onTransactionEnded();
        message.releaseCapacity();
        reportPublished(message.topic(), id, message.payload());
        sender.queue.finish(message, id, null);
    }

    void reportPublished(String topic, MessageId id, Body payload) {
        observers.tell(observer -> observer.published(topic, id, payload.length()));
    }

    /** Broadcasts a message that has no caller to refuse, and so waits for capacity as long as necessary. */
    void broadcastCommitted(Outbox.Row row) {
        PendingMessage message = PendingMessage.of(row, sender.queue.capacity);
        sender.queue.capacity.await(message.payload(), message.options());
        sender.queue.add(message);
    }

    /** The caller gets the id of the message in the log, as listeners do. */
    private static CompletionStage<MessageId> toResult(MessageLog log, PendingMessage message, MessageLog.Entry entry) {
        PublishOptions options = message.options();
        return options.guarantee() == Guarantee.HANDLED
                ? message.stage().thenCompose(sentAs -> log.whenHandled(entry, options.confirmWithin()))
                : message.stage().thenApply(sentAs -> entry.id());
    }

    private static Headers headersOf(PendingMessage message) {
        return Headers.of(message.options().headers());
    }
}
