package io.coordination.causal;

import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.SubscriberQueue.Batch;
import io.coordination.runtime.Stepper;
import io.coordination.time.Alarm;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The subscribers of this process, and the threads that hand them their messages. Only in steps, but for those threads. */
final class SubscriberQueues {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.causal");

    private final Executor workers;
    private final HandlerCall call;
    private final Stepper stepper;
    private final ObjLongConsumer<List<SubscriberQueue.Delivery>> handled;
    private final SortedMap<String, SubscriberQueue> byName = new TreeMap<>();
    private final Map<String, List<SubscriberQueue>> byTopic = new HashMap<>();
    private final CompletableFuture<@Nullable Void> finished = new CompletableFuture<>();
    private boolean isClosed;

    /** @param handled called in a step when a subscriber is done with messages */
    SubscriberQueues(
            Executor workers,
            HandlerCall call,
            Stepper stepper,
            ObjLongConsumer<List<SubscriberQueue.Delivery>> handled) {
        this.workers = workers;
        this.call = call;
        this.stepper = stepper;
        this.handled = handled;
    }

    SubscriberQueue add(Subscriber<?> subscriber) {
        SubscriberQueue queue = new SubscriberQueue(subscriber, call);
        if (byName.putIfAbsent(subscriber.name(), queue) != null) {
            throw new IllegalArgumentException(
                    "There is a subscriber \"" + subscriber.name() + "\" already. Give this one another name.");
        }
        byTopic.computeIfAbsent(subscriber.topic(), topic -> new ArrayList<>()).add(queue);
        findOtherKinds(subscriber.topic());
        return queue;
    }

    private void findOtherKinds(String topic) {
        List<SubscriberQueue> queues = byTopic.getOrDefault(topic, List.of());
        List<Type> types =
                queues.stream().map(queue -> queue.subscriber.type()).distinct().toList();
        queues.forEach(queue -> queue.otherKinds = call.payloads().codec().otherKinds(queue.subscriber.type(), types));
    }

    /** The messages that wait for the subscriber count as handled. */
    void remove(SubscriberQueue queue, long now) {
        if (byName.remove(queue.subscriber.name(), queue)) {
            byTopic.getOrDefault(queue.subscriber.topic(), new ArrayList<>()).remove(queue);
            findOtherKinds(queue.subscriber.topic());
            handled.accept(queue.remove(), now);
        }
    }

    /** Returns how many subscribers are to handle the message. */
    int deliver(UnhandledMessage message) {
        int subscribers = 0;
        for (SubscriberQueue queue : byTopic.getOrDefault(message.published.topic(), List.of())) {
            subscribers += queue.add(message) ? 1 : 0;
        }
        return subscribers;
    }

    /** Messages that come from now on are handled after all that came before. */
    void addBarriers() {
        byName.values().forEach(queue -> queue.addBarrier(() -> {}));
    }

    /** The queues of subscribers that hand over their state. */
    List<SubscriberQueue> withState() {
        return byName.values().stream()
                .filter(queue -> queue.subscriber.transfer() != null)
                .toList();
    }

    Set<Inbox> inboxes() {
        return byName.values().stream()
                .map(queue -> queue.subscriber.options().inbox())
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    List<SubscriberProgress> progress() {
        return byName.values().stream().map(SubscriberQueue::progress).toList();
    }

    /** Interrupts handlers that take too long, and calls threads for what can begin. */
    void tick(long now) {
        for (SubscriberQueue queue : byName.values()) {
            for (Batch batch : queue.running) {
                if (batch.interruptAt <= now) {
                    interrupt(batch);
                }
                if (batch.tellAt <= now) {
                    batch.tellAt = now + (now - batch.begun);
                    handled.accept(batch.untold(), now);
                }
            }
            if (!isClosed && queue.needsWorker(now)) {
                queue.isExpecting = true;
                queue.workers++;
                stepper.afterwards(() -> callWorker(queue));
            }
        }
    }

    long due() {
        long due = Alarm.NEVER;
        for (SubscriberQueue queue : byName.values()) {
            due = Math.min(due, isClosed ? queue.interruptAt() : queue.due());
        }
        return due;
    }

    /** Begins nothing more. Completes when the running handlers have ended. */
    CompletionStage<@Nullable Void> finish() {
        isClosed = true;
        byName.values().forEach(SubscriberQueue::stop);
        completeIfFinished();
        return finished;
    }

    /** On another thread: code that depends on it may wait for further steps. */
    private void completeIfFinished() {
        if (isClosed && !finished.isDone() && byName.values().stream().allMatch(SubscriberQueues::isIdle)) {
            stepper.afterwards(() -> {
                try {
                    workers.execute(() -> finished.complete(null));
                } catch (RuntimeException | Error refused) {
                    finished.complete(null);
                }
            });
        }
    }

    /** A handler that has called {@link System#exit} never returns. */
    private static boolean isIdle(SubscriberQueue queue) {
        return queue.workers
                == queue.running.stream()
                        .filter(batch -> batch.body.isExiting())
                        .count();
    }

    void interruptAll() {
        byName.values().forEach(queue -> queue.running.forEach(this::interrupt));
    }

    private void interrupt(Batch batch) {
        batch.interruptAt = Alarm.NEVER;
        stepper.afterwards(batch.body::interrupt);
    }

    private void callWorker(SubscriberQueue queue) {
        try {
            workers.execute(() -> work(queue));
        } catch (RuntimeException | Error refused) {
            log.error(
                    "There is no thread to give messages to the subscriber {}; trying again in a second.",
                    queue.subscriber.name(),
                    refused);
            stepper.act(queue::rest);
        }
    }

    /** On a thread of its own, as long as there is something to do. */
    private void work(SubscriberQueue queue) {
        Runnable task = stepper.take(now -> {
            queue.isExpecting = false;
            return next(queue, now);
        });
        while (task != null) {
            Runnable last = task;
            last.run();
            task = stepper.take(now -> {
                handled.accept(queue.end(last, now), now);
                return next(queue, now);
            });
        }
    }

    private @Nullable Runnable next(SubscriberQueue queue, long now) {
        Runnable next = isClosed ? null : queue.next(now);
        if (next == null) {
            queue.workers--;
            completeIfFinished();
        }
        return next;
    }
}
