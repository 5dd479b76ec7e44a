package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.internal.PayloadReader;
import io.coordination.runtime.RunningBody;
import io.coordination.time.Alarm;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The messages that one subscriber still has to handle. The subscriber handles as many concurrently as its options
 * allow. A message waits for the messages that happened before it, and may overtake all others. Use only while holding
 * the synchronizer's lock.
 */
final class SubscriberQueue {

    /** The maximum number of messages that one message may overtake, so that the lock is held only briefly. */
    private static final int MAX_OVERTAKEN = 16;

    private static final int MAX_BATCH_SIZE = 128;

    /**
     * The time after which a batch ends early. The notification to other instances that a message was handled can be
     * delayed by this much.
     */
    private static final long BATCH_TIME_LIMIT_NANOS = 500_000;

    /**
     * If a message in a batch takes longer than this, the messages before it are reported as handled without waiting
     * for it.
     */
    private static final long REPORT_DELAY_NANOS = 10_000_000;

    private static final long WORKER_RETRY_DELAY_NANOS = 1_000_000_000;

    final Subscriber<?> subscriber;
    final List<Batch> running = new ArrayList<>();

    /** The number of threads that are handling messages or are about to start. */
    int workerCount;

    /** Whether a requested worker thread has not started yet. */
    boolean isWorkerPending;

    /** For each process, the number of its last message that is included in the state transferred to the subscriber. */
    Map<ProcessId, Long> lastTransferredNumbers = Map.of();

    /** Replaced whenever the topic gains or loses a subscriber. */
    volatile PayloadReader reader;

    /** Removes the subscriber's type from those that this instance declares. */
    Runnable withdrawType = () -> {};

    private final HandlerCall handlerCall;
    private final Deque<QueueEntry> waiting = new ArrayDeque<>();

    /** Messages awaiting redelivery to the handler. Messages that depend on them have to wait. */
    private final List<Delivery> failed = new ArrayList<>();

    private boolean isAtBarrier;
    private boolean isRemoved;
    private volatile boolean isStopped;
    private long workerRetryAt = Alarm.NEVER;
    private @Nullable UnhandledMessage previousMessage;

    SubscriberQueue(Subscriber<?> subscriber, HandlerCall handlerCall) {
        this.subscriber = subscriber;
        this.handlerCall = handlerCall;
        this.reader = handlerCall.createReader(subscriber, List.of());
    }

    /** Queues a message. Returns false if it is already included in the state transferred to the subscriber. */
    boolean add(UnhandledMessage message) {
        MessageId id = message.published.id();
        if (!lastTransferredNumbers.isEmpty() && id.number() <= lastTransferredNumbers.getOrDefault(id.sender(), 0L)) {
            return false;
        }
        ClockOrder orderToPrevious = null;
        if (previousMessage != null) {
            boolean isAfter = message.log == previousMessage.log || previousMessage.isBefore(message);
            orderToPrevious = isAfter ? ClockOrder.AFTER : ClockOrder.CONCURRENT;
        }
        previousMessage = message;
        waiting.add(new Delivery(message, orderToPrevious));
        return true;
    }

    /** Runs an action after all currently queued messages and before all later ones. */
    void addBarrier(Runnable action) {
        waiting.add(new Barrier(action));
    }

    /**
     * Returns the next task for the calling thread, or null if there is currently none. Each task must be followed by a
     * call to {@link #finishTask}.
     */
    @Nullable
    Runnable next(long now) {
        Delivery dueRetry = findDueRetry(now);
        if (dueRetry != null) {
            failed.remove(dueRetry);
            return startBatch(List.of(dueRetry), now);
        }
        QueueEntry next = nextReadyEntry();
        if (next instanceof Barrier barrier) {
            waiting.remove();
            isAtBarrier = true;
            return barrier.action;
        } else if (next instanceof Delivery delivery) {
            return startBatch(subscriber.options().concurrency() == 1 ? removeBatch() : remove(delivery), now);
        }
        return null;
    }

    private Batch startBatch(List<Delivery> deliveries, long now) {
        Batch batch = new Batch(deliveries, now);
        running.add(batch);
        return batch;
    }

    private List<Delivery> remove(Delivery delivery) {
        waiting.remove(delivery);
        return List.of(delivery);
    }

    private List<Delivery> removeBatch() {
        List<Delivery> deliveries = new ArrayList<>(Math.min(MAX_BATCH_SIZE, waiting.size()));
        while (deliveries.size() < MAX_BATCH_SIZE && waiting.peek() instanceof Delivery delivery) {
            waiting.remove();
            deliveries.add(delivery);
        }
        return deliveries;
    }

    private @Nullable Delivery findDueRetry(long now) {
        for (Delivery delivery : failed) {
            if (delivery.retryAt <= now) {
                return delivery;
            }
        }
        return null;
    }

    private @Nullable QueueEntry nextReadyEntry() {
        if (isAtBarrier
                || running.size() + failed.size() >= subscriber.options().concurrency()) {
            return null;
        }
        if (waiting.isEmpty() || running.isEmpty() && failed.isEmpty()) {
            return waiting.peek();
        }
        List<Delivery> unfinished = new ArrayList<>(failed);
        running.forEach(batch -> unfinished.addAll(batch.deliveries));
        int maxUnfinished = unfinished.size() + MAX_OVERTAKEN;
        for (QueueEntry next : waiting) {
            if (!(next instanceof Delivery delivery)) {
                return null;
            }
            if (unfinished.stream().noneMatch(other -> other.message.isBefore(delivery.message))) {
                return delivery;
            }
            if (unfinished.size() == maxUnfinished) {
                return null;
            }
            unfinished.add(delivery);
        }
        return null;
    }

    /** Called after a thread has run a task. Returns the completed messages and requeues the others. */
    List<Delivery> finishTask(Runnable task, long now) {
        if (!(task instanceof Batch batch)) {
            isAtBarrier = false;
            return List.of();
        }
        running.remove(batch);
        List<Delivery> batchDeliveries = batch.deliveries;
        if (isRemoved) {
            return batchDeliveries.subList(batch.reportedCount, batchDeliveries.size());
        }
        int firstUntried = batch.completedCount;
        if (batch.hasFailed) {
            Delivery failedDelivery = batchDeliveries.get(firstUntried++);
            failedDelivery.retryAt = now
                    + subscriber.options().pauseAfter(++failedDelivery.failures).toNanos();
            failed.add(failedDelivery);
        }
        for (int i = batchDeliveries.size() - 1; i >= firstUntried; i--) {
            waiting.addFirst(batchDeliveries.get(i));
        }
        return batch.takeUnreported();
    }

    void stop() {
        isStopped = true;
    }

    /** Unsubscribes the subscriber. Returns the messages that will not be delivered to it. */
    List<Delivery> unsubscribe() {
        isRemoved = true;
        stop();
        List<Delivery> dropped = new ArrayList<>(failed);
        waiting.stream()
                .filter(Delivery.class::isInstance)
                .map(Delivery.class::cast)
                .forEach(dropped::add);
        failed.clear();
        waiting.clear();
        return dropped;
    }

    /** Whether there is work for an additional thread. */
    boolean needsWorker(long now) {
        if (workerRetryAt <= now) {
            workerRetryAt = Alarm.NEVER;
        }
        return canAddWorker() && (findDueRetry(now) != null || nextReadyEntry() != null);
    }

    private boolean canAddWorker() {
        return !isWorkerPending
                && workerRetryAt == Alarm.NEVER
                && workerCount < subscriber.options().concurrency();
    }

    /** Called when no worker thread was available. Delays the next request for one. */
    void deferWorker(long now) {
        isWorkerPending = false;
        workerCount--;
        workerRetryAt = now + WORKER_RETRY_DELAY_NANOS;
    }

    /** Returns the earliest time at which a running handler times out and is interrupted. */
    long interruptAt() {
        long next = Alarm.NEVER;
        for (Batch batch : running) {
            next = Math.min(next, batch.interruptAt);
        }
        return next;
    }

    /**
     * Returns the time of the next action that is not triggered by a new message. Running workers pick up due retries
     * themselves.
     */
    long nextDeadline() {
        long nextDeadline = Math.min(workerRetryAt, interruptAt());
        for (Batch batch : running) {
            nextDeadline = Math.min(nextDeadline, batch.reportAt);
        }
        for (Delivery delivery : failed) {
            nextDeadline = canAddWorker() ? Math.min(nextDeadline, delivery.retryAt) : nextDeadline;
        }
        return nextDeadline;
    }

    SubscriberProgress progress() {
        int attempt = 0;
        int waitingCount = waiting.size();
        for (Batch batch : running) {
            attempt = Math.max(attempt, batch.deliveries.getFirst().failures + 1);
            waitingCount += batch.waitingCount();
        }
        for (Delivery delivery : failed) {
            attempt = Math.max(attempt, delivery.failures);
        }
        return new SubscriberProgress(
                subscriber.name(), subscriber.topic(), waitingCount, running.size() + failed.size(), attempt);
    }

    sealed interface QueueEntry {}

    /** An action during which no message is handled, such as taking a snapshot. */
    private record Barrier(Runnable action) implements QueueEntry {}

    /** The pending delivery of a message to one subscriber. */
    static final class Delivery implements QueueEntry {

        final UnhandledMessage message;
        final @Nullable ClockOrder orderToPrevious;
        int failures;

        /** The time at which the message is redelivered after a failure. */
        long retryAt = Alarm.NEVER;

        Delivery(UnhandledMessage message, @Nullable ClockOrder orderToPrevious) {
            this.message = message;
            this.orderToPrevious = orderToPrevious;
        }
    }

    /**
     * Messages that one thread delivers to a subscriber in sequence, taking the synchronizer's lock only before the
     * first and after the last. A batch ends early if it takes too long, or if a sender is waiting for a confirmation.
     */
    final class Batch implements Runnable {

        final List<Delivery> deliveries;
        final RunningBody body = new RunningBody();
        long interruptAt;

        /** The number of messages that have been handled or have exhausted their attempts. */
        volatile int completedCount;

        /**
         * The number of completed messages that {@link #takeUnreported} has returned. Guarded by the synchronizer's
         * lock.
         */
        private int reportedCount;

        final long startedAt;

        /** The time at which {@link #takeUnreported} must be called because a handler is slow. */
        long reportAt;

        /** Whether the handler failed on the first message after the completed ones. */
        boolean hasFailed;

        /** Must be called on the thread that will run the batch. */
        Batch(List<Delivery> deliveries, long now) {
            this.deliveries = deliveries;
            this.interruptAt = now + subscriber.options().timeout().toNanos();
            this.startedAt = now;
            this.reportAt = deliveries.size() == 1 ? Alarm.NEVER : now + REPORT_DELAY_NANOS;
        }

        @Override
        public void run() {
            try {
                HandlerCall.Stopwatch stopwatch = new HandlerCall.Stopwatch(handlerCall.time());
                boolean shouldContinue = true;
                for (int next = 0; shouldContinue && next < deliveries.size(); next++) {
                    Delivery delivery = deliveries.get(next);
                    hasFailed = !handlerCall.call(
                            subscriber,
                            reader,
                            delivery.message,
                            delivery.failures + 1,
                            delivery.orderToPrevious,
                            stopwatch);
                    completedCount = hasFailed ? next : next + 1;
                    shouldContinue = !hasFailed
                            && !isStopped
                            && delivery.message.published.guarantee() != Guarantee.HANDLED
                            && stopwatch.nanos() < BATCH_TIME_LIMIT_NANOS;
                }
            } finally {
                body.leave();
            }
        }

        /** Returns the messages completed since the last call. Call only while holding the synchronizer's lock. */
        List<Delivery> takeUnreported() {
            int first = reportedCount;
            reportedCount = completedCount;
            return deliveries.subList(first, reportedCount);
        }

        /** Returns the number of messages not yet passed to the handler. */
        int waitingCount() {
            return Math.max(0, deliveries.size() - completedCount - 1);
        }
    }
}
