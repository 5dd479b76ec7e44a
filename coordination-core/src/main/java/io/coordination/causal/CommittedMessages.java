package io.coordination.causal;

import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Publishes messages after the commit, one after another on a thread of its own. A thread that commits still has its connection, and
 * must not wait until others make room. So room is reserved before the commit, and each message is offered until it is taken.
 */
class CommittedMessages {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.causal");

    /** Bytes that are reserved for a message beside its payload. */
    private static final int OVERHEAD = 256;

    private static final int BATCH = 64;
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    final CrossInstanceSynchronizer target;
    private final Refusals refusals;
    private final Executor workers = Workers.onDemand("coordination-commits");
    private final int bytes;
    private final Semaphore room;
    private final List<PendingMessage> waiting = new ArrayList<>();

    /** Completes when no message waits any more. */
    private CompletableFuture<@Nullable Void> allLeft = CompletableFuture.completedFuture(null);

    /** @param bytes the most of all messages that were not committed yet, or wait here */
    CommittedMessages(CrossInstanceSynchronizer target, Refusals refusals, long bytes) {
        this.target = target;
        this.refusals = refusals;
        this.bytes = (int) Math.min(bytes, Integer.MAX_VALUE);
        this.room = new Semaphore(this.bytes);
    }

    /** To be followed by {@link #add}, {@link #ended} or {@link #free}. Handlers never wait, as others may wait for them. */
    final void reserve(PendingMessage message) {
        Duration wait =
                HandlerCall.isHandling() ? Duration.ZERO : message.options().waitAtMost();
        InterruptedException interrupt = null;
        try {
            if (room.tryAcquire(size(message), wait.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
            interrupt = interrupted;
        }
        throw refusals.of(
                message.topic(),
                Reason.NO_ROOM,
                "Messages of open transactions, and those that wait for others after their commit, have " + bytes
                        + " bytes. Publish less in one transaction, see /actuator/coordination for who is behind, or raise"
                        + " coordination.messages.unhandled-bytes.",
                interrupt);
    }

    final void free(PendingMessage message) {
        room.release(size(message));
    }

    private int size(PendingMessage message) {
        return Math.min(bytes, message.payload().length() + OVERHEAD);
    }

    /** The transaction of the message has ended. */
    final void ended(PendingMessage message, boolean isCommitted) {
        message.stage().transactionEnded();
        if (isCommitted) {
            add(message);
        } else {
            free(message);
            String why = "Its transaction was not committed.";
            end(message, null, refusals.of(message.topic(), Reason.ROLLED_BACK, why, null));
        }
    }

    final void add(PendingMessage message) {
        boolean isFirst;
        synchronized (waiting) {
            isFirst = waiting.isEmpty();
            allLeft = isFirst ? new CompletableFuture<>() : allLeft;
            waiting.add(message);
        }
        if (isFirst) {
            execute(this::publishAll);
        }
    }

    final boolean isEmpty() {
        synchronized (waiting) {
            return waiting.isEmpty();
        }
    }

    /** Waits until all messages have left, but no longer than this. */
    void settle(Duration atMost) {
        if (!awaitAllLeft(atMost)) {
            log.warn("Committed messages still wait to leave as this instance shuts down.");
        }
    }

    /** Returns false if messages still wait after this time. */
    final boolean awaitAllLeft(Duration atMost) {
        CompletableFuture<@Nullable Void> end;
        synchronized (waiting) {
            end = allLeft;
        }
        try {
            Object unused = end.get(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException late) {
            return false;
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        }
        return true;
    }

    private void publishAll() {
        List<PendingMessage> batch = next(0);
        while (!batch.isEmpty()) {
            prepare(batch).forEach(this::publish);
            batch.forEach(this::free);
            // Only now, so that messages that are published meanwhile wait behind them
            batch = next(batch.size());
        }
    }

    /** Removes so many messages that have left, and returns the next ones. */
    private List<PendingMessage> next(int left) {
        synchronized (waiting) {
            waiting.subList(0, left).clear();
            if (waiting.isEmpty()) {
                allLeft.complete(null);
            }
            return List.copyOf(waiting.subList(0, Math.min(BATCH, waiting.size())));
        }
    }

    /** Returns the messages that are to be published, in their order, and ends the stages of the others. */
    List<PendingMessage> prepare(List<PendingMessage> committed) {
        return committed;
    }

    private void publish(PendingMessage message) {
        PublishOptions options = message.options().withWaitAtMost(PATIENCE);
        while (true) {
            try {
                var unused = target.publish(message.topic(), message.payload(), options)
                        .whenComplete((id, failure) -> published(message, id, failure));
                return;
            } catch (RuntimeException | Error failure) {
                if (!isForNow(failure)) {
                    log.atLevel(staysInOutbox(message, failure) ? Level.DEBUG : Level.WARN)
                            .log(
                                    "A message to the topic \"{}\" was committed, and this instance does not publish it: {}",
                                    message.topic(),
                                    failure.getMessage());
                    end(message, null, message.notPublished(failure));
                    return;
                }
            }
        }
    }

    /** A shutdown loses no durable message. */
    private static boolean staysInOutbox(PendingMessage message, Throwable failure) {
        return message.row() != null
                && failure instanceof MessageRefusedException refused
                && refused.reason() == Reason.CLOSED;
    }

    private static boolean isForNow(Throwable failure) {
        return failure instanceof MessageRefusedException refused
                && (refused.reason() == Reason.NO_ROOM || refused.reason() == Reason.NOT_JOINED);
    }

    private void published(PendingMessage message, @Nullable MessageId id, @Nullable Throwable failure) {
        MessageId published = failure instanceof NotConfirmedException late ? late.message() : id;
        if (published != null) {
            left(message, published);
            end(message, id, failure);
        } else if (failure != null) {
            end(message, null, message.notPublished(failure));
        }
    }

    /** The message was published under this id. On any thread. */
    void left(PendingMessage message, MessageId id) {}

    /** Completes the stage of a message: on another thread if there is code of users that depends on it. */
    private void end(PendingMessage message, @Nullable MessageId id, @Nullable Throwable failure) {
        CommitStage<MessageId> stage = message.stage();
        Runnable completion = failure == null ? () -> stage.complete(id) : () -> stage.completeExceptionally(failure);
        if (stage.getNumberOfDependents() == 0) {
            completion.run();
        } else {
            execute(completion);
        }
    }

    private void execute(Runnable task) {
        try {
            workers.execute(task);
        } catch (RuntimeException | Error refused) {
            // There is no thread for it. Others would wait for ever, so the caller does it
            task.run();
        }
    }
}
