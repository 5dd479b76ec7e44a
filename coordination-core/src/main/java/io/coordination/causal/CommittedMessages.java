package io.coordination.causal;

import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.runtime.Workers;
import io.coordination.runtime.internal.Futures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Publishes messages after the commit, sequentially on a dedicated thread. A committing thread still holds its
 * connection, and must not wait for other instances to free capacity. Capacity is therefore reserved before the commit,
 * and each message is retried until it is accepted.
 */
final class CommittedMessages {

    /** Takes part in the publishing of each message. */
    interface Listener {

        Listener NONE = new Listener() {};

        /** Returns the messages to publish, in order, and completes the stages of the other messages. May block. */
        default List<PendingMessage> prepare(List<PendingMessage> committed) {
            return committed;
        }

        /** Called on any thread when the message has been published under the given id. */
        default void onSent(PendingMessage message, MessageId id) {}
    }

    private static final Logger log = LoggerFactory.getLogger("io.coordination.causal");

    private static final int BATCH_SIZE = 64;
    private static final Duration PUBLISH_TIMEOUT = Duration.ofSeconds(5);

    final MessageCapacity capacity;

    private final CrossInstanceSynchronizer target;
    private final Listener listener;
    private final RefusalFactory refusalFactory;
    private final Executor workers = Workers.onDemand("coordination-commits");

    private final List<PendingMessage> waiting = new ArrayList<>();

    /** Completes when no messages are waiting. */
    private CompletableFuture<@Nullable Void> allSent = CompletableFuture.completedFuture(null);

    /**
     * Creates the publisher.
     *
     * @param maxBytes the maximum total size of the messages that are uncommitted or waiting here
     */
    CommittedMessages(
            CrossInstanceSynchronizer target, RefusalFactory refusalFactory, long maxBytes, Listener listener) {
        this.listener = listener;
        this.target = target;
        this.refusalFactory = refusalFactory;
        this.capacity = new MessageCapacity(refusalFactory, maxBytes);
    }

    /** Called when the message's transaction has ended. */
    void onTransactionEnded(PendingMessage message, boolean isCommitted) {
        message.stage().onTransactionEnded();
        if (isCommitted) {
            add(message);
        } else {
            message.releaseCapacity();
            String reason = "Its transaction was not committed.";
            finish(message, null, refusalFactory.create(message.topic(), Reason.ROLLED_BACK, reason, null));
        }
    }

    void add(PendingMessage message) {
        boolean isFirst;
        synchronized (waiting) {
            isFirst = waiting.isEmpty();
            allSent = isFirst ? new CompletableFuture<>() : allSent;
            waiting.add(message);
        }
        if (isFirst) {
            SubscriberQueues.executeOrRun(workers, this::publishAll);
        }
    }

    boolean isEmpty() {
        synchronized (waiting) {
            return waiting.isEmpty();
        }
    }

    /** Waits until all messages have been sent, or the timeout expires. */
    void flush(Duration timeout) {
        if (!awaitAllSent(timeout)) {
            log.warn("Committed messages are still waiting to be sent while this instance shuts down.");
        }
    }

    /** Returns false if messages are still waiting after the timeout or an interrupt. */
    boolean awaitAllSent(Duration timeout) {
        CompletableFuture<@Nullable Void> finish;
        synchronized (waiting) {
            finish = allSent;
        }
        return Futures.await(finish, timeout);
    }

    private void publishAll() {
        List<PendingMessage> batch = nextBatch(0);
        while (!batch.isEmpty()) {
            listener.prepare(batch).forEach(this::publish);
            batch.forEach(PendingMessage::releaseCapacity);
            // Remove the batch only now, so that messages published in the meantime queue behind it
            batch = nextBatch(batch.size());
        }
    }

    /** Removes the given number of sent messages, and returns the next batch. */
    private List<PendingMessage> nextBatch(int sentCount) {
        synchronized (waiting) {
            waiting.subList(0, sentCount).clear();
            if (waiting.isEmpty()) {
                allSent.complete(null);
            }
            return List.copyOf(waiting.subList(0, Math.min(BATCH_SIZE, waiting.size())));
        }
    }

    private void publish(PendingMessage message) {
        PublishOptions options = message.options().withWaitAtMost(PUBLISH_TIMEOUT);
        while (true) {
            try {
                var unused = target.publish(message.topic(), message.payload(), options)
                        .whenComplete((id, failure) -> onPublishCompleted(message, id, failure));
                return;
            } catch (RuntimeException | Error failure) {
                if (!isTransient(failure)) {
                    log.atLevel(staysInOutbox(message, failure) ? Level.DEBUG : Level.WARN)
                            .log(
                                    "A message to the topic \"{}\" was committed, but this instance"
                                            + " cannot publish it: {}",
                                    message.topic(),
                                    failure.getMessage());
                    finish(message, null, message.toPublishFailure(failure));
                    return;
                }
            }
        }
    }

    /** A durable message stays in the outbox, so it is not lost at shutdown. */
    private static boolean staysInOutbox(PendingMessage message, Throwable failure) {
        return message.row() != null
                && failure instanceof MessageRefusedException refused
                && refused.reason() == Reason.CLOSED;
    }

    private static boolean isTransient(Throwable failure) {
        return failure instanceof MessageRefusedException refused
                && (refused.reason() == Reason.NO_ROOM || refused.reason() == Reason.NOT_JOINED);
    }

    private void onPublishCompleted(PendingMessage message, @Nullable MessageId id, @Nullable Throwable failure) {
        MessageId publishedId = failure instanceof NotConfirmedException timedOut ? timedOut.message() : id;
        if (publishedId != null) {
            listener.onSent(message, publishedId);
            finish(message, id, failure);
        } else if (failure != null) {
            finish(message, null, message.toPublishFailure(failure));
        }
    }

    /** Completes the stage of a message, on another thread if user code depends on it. */
    void finish(PendingMessage message, @Nullable MessageId id, @Nullable Throwable failure) {
        CommitStage<MessageId> stage = message.stage();
        Runnable completion = failure == null ? () -> stage.complete(id) : () -> stage.completeExceptionally(failure);
        if (stage.getNumberOfDependents() == 0) {
            completion.run();
        } else {
            SubscriberQueues.executeOrRun(workers, completion);
        }
    }
}
