package io.coordination.causal;

import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.SubscriberQueue.Batch;
import io.coordination.runtime.Stepper;
import io.coordination.time.Alarm;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The subscribers of this instance and the worker threads that deliver their messages. Except for the code that runs on
 * those threads, use only while holding the synchronizer's lock.
 */
final class SubscriberQueues {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.causal");

    private final Executor workers;
    private final HandlerCall handlerCall;
    private final Stepper stepper;
    private final ObjLongConsumer<List<SubscriberQueue.Delivery>> onHandled;
    /** Sorted by name. */
    private final List<SubscriberQueue> queues = new ArrayList<>();

    private final Map<String, List<SubscriberQueue>> byTopic = new HashMap<>();
    private final CompletableFuture<@Nullable Void> finished = new CompletableFuture<>();
    private boolean isClosed;

    /** @param onHandled called while holding the synchronizer's lock when a subscriber has finished with messages */
    SubscriberQueues(
            Executor workers,
            HandlerCall handlerCall,
            Stepper stepper,
            ObjLongConsumer<List<SubscriberQueue.Delivery>> onHandled) {
        this.workers = workers;
        this.handlerCall = handlerCall;
        this.stepper = stepper;
        this.onHandled = onHandled;
    }

    SubscriberQueue add(Subscriber<?> subscriber) {
        SubscriberQueue queue = new SubscriberQueue(subscriber, handlerCall);
        if (queues.stream().anyMatch(other -> other.subscriber.name().equals(subscriber.name()))) {
            throw new IllegalArgumentException(
                    "A subscriber named \"" + subscriber.name() + "\" already exists. Choose a different name.");
        }
        queues.add(queue);
        queues.sort(Comparator.comparing(each -> each.subscriber.name()));
        byTopic.computeIfAbsent(subscriber.topic(), topic -> new ArrayList<>()).add(queue);
        queue.withdrawType = handlerCall.payloads().messaging().declare(subscriber.topic(), subscriber.type());
        updateReaders(subscriber.topic());
        return queue;
    }

    private void updateReaders(String topic) {
        List<SubscriberQueue> ofTopic = byTopic.getOrDefault(topic, List.of());
        List<Type> types = ofTopic.stream()
                .map(queue -> queue.subscriber.type())
                .distinct()
                .toList();
        ofTopic.forEach(queue -> queue.reader = handlerCall.createReader(queue.subscriber, types));
    }

    /** Removes a subscriber. Its pending messages count as handled. */
    void remove(SubscriberQueue queue, long now) {
        if (queues.remove(queue)) {
            byTopic.getOrDefault(queue.subscriber.topic(), new ArrayList<>()).remove(queue);
            queue.withdrawType.run();
            updateReaders(queue.subscriber.topic());
            onHandled.accept(queue.unsubscribe(), now);
        }
    }

    /** Queues a message, and returns the number of subscribers that must handle it. */
    int deliver(UnhandledMessage message) {
        int subscriberCount = 0;
        for (SubscriberQueue queue : byTopic.getOrDefault(message.published.topic(), List.of())) {
            subscriberCount += queue.add(message) ? 1 : 0;
        }
        return subscriberCount;
    }

    /** Ensures that later messages are handled after all earlier ones. */
    void addBarriers() {
        queues.forEach(queue -> queue.addBarrier(() -> {}));
    }

    /** Returns the queues of the subscribers that support state transfer. */
    List<SubscriberQueue> statefulQueues() {
        return queues.stream()
                .filter(queue -> queue.subscriber.transfer() != null)
                .toList();
    }

    Set<Inbox> inboxes() {
        return queues.stream()
                .map(queue -> queue.subscriber.options().inbox())
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    List<SubscriberProgress> progress() {
        return queues.stream().map(SubscriberQueue::progress).toList();
    }

    /** Interrupts handlers that have timed out, and starts workers for the tasks that are ready. */
    void tick(long now) {
        for (SubscriberQueue queue : queues) {
            for (Batch batch : queue.running) {
                if (batch.interruptAt <= now) {
                    interrupt(batch);
                }
                if (batch.reportAt <= now) {
                    batch.reportAt = now + (now - batch.startedAt);
                    onHandled.accept(batch.takeUnreported(), now);
                }
            }
            if (!isClosed && queue.needsWorker(now)) {
                queue.isWorkerPending = true;
                queue.workerCount++;
                stepper.afterwards(() -> startWorker(queue));
            }
        }
    }

    long nextDeadline() {
        long nextDeadline = Alarm.NEVER;
        for (SubscriberQueue queue : queues) {
            nextDeadline = Math.min(nextDeadline, isClosed ? queue.interruptAt() : queue.nextDeadline());
        }
        return nextDeadline;
    }

    /** Stops starting new tasks. The result completes when the running handlers have finished. */
    CompletionStage<@Nullable Void> finish() {
        isClosed = true;
        queues.forEach(SubscriberQueue::stop);
        completeIfFinished();
        return finished;
    }

    /** Completes the future on another thread, because dependent code may block on the synchronizer. */
    private void completeIfFinished() {
        if (isClosed && !finished.isDone() && queues.stream().allMatch(SubscriberQueues::isIdle)) {
            runOnWorkerAfterStep(() -> finished.complete(null));
        }
    }

    void runOnWorkerAfterStep(Runnable task) {
        stepper.afterwards(() -> runOnWorker(task));
    }

    /** Must be called outside a step. */
    void runOnWorker(Runnable task) {
        executeOrRun(workers, task);
    }

    static void executeOrRun(Executor executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RuntimeException | Error rejected) {
            // No thread is available. Run the task on this thread, or callers would wait forever
            task.run();
        }
    }

    /**
     * Whether the queue has no active workers. A handler that has called {@link System#exit} never returns, so its
     * worker is not counted.
     */
    private static boolean isIdle(SubscriberQueue queue) {
        return queue.workerCount
                == queue.running.stream()
                        .filter(batch -> batch.body.isExiting())
                        .count();
    }

    void interruptAll() {
        queues.forEach(queue -> queue.running.forEach(this::interrupt));
    }

    private void interrupt(Batch batch) {
        batch.interruptAt = Alarm.NEVER;
        stepper.afterwards(batch.body::interrupt);
    }

    private void startWorker(SubscriberQueue queue) {
        try {
            workers.execute(() -> runWorker(queue));
        } catch (RuntimeException | Error rejected) {
            log.error(
                    "No thread is available to deliver messages to the subscriber {}; retrying in a second.",
                    queue.subscriber.name(),
                    rejected);
            stepper.act(queue::deferWorker);
        }
    }

    /** Runs on a worker thread until no tasks are left. */
    private void runWorker(SubscriberQueue queue) {
        Runnable task = stepper.take(now -> {
            queue.isWorkerPending = false;
            return nextTask(queue, now);
        });
        while (task != null) {
            Runnable current = task;
            current.run();
            task = stepper.take(now -> {
                onHandled.accept(queue.finishTask(current, now), now);
                return nextTask(queue, now);
            });
        }
    }

    private @Nullable Runnable nextTask(SubscriberQueue queue, long now) {
        Runnable nextTask = isClosed ? null : queue.next(now);
        if (nextTask == null) {
            queue.workerCount--;
            completeIfFinished();
        }
        return nextTask;
    }
}
