package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.channel.Body;
import io.coordination.runtime.RunningBody;
import io.coordination.time.Alarm;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The messages that one subscriber has to handle. It handles as many at once as its options allow. A message waits for those that
 * happened before it, and may overtake others. Only in steps.
 */
final class SubscriberQueue {

    /** A message overtakes no more than this: a step is to stay short. */
    private static final int MOST_OVERTAKEN = 16;

    private static final int MOST_IN_A_BATCH = 128;

    /** Others may hear so much later that a message was handled. */
    private static final long QUICK_NANOS = 500_000;

    /** If one message of a batch takes longer, those before it do not wait for it. */
    private static final long TELL_NANOS = 10_000_000;

    private static final long REST_NANOS = 1_000_000_000;

    final Subscriber<?> subscriber;
    final List<Batch> running = new ArrayList<>();

    /** Threads that handle messages, or are about to. */
    int workers;

    /** Whether one of them has not begun yet. */
    boolean isExpecting;

    /** The last messages in the state that the subscriber took over. */
    Map<ProcessId, Long> included = Map.of();

    /** Finds payloads that are for other subscribers of the topic. */
    volatile Predicate<Body> otherKinds = payload -> false;

    private final HandlerCall call;
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    /** Messages that are given to the handler again. Messages that depend on them wait. */
    private final List<Delivery> failed = new ArrayList<>();

    private boolean isAtBarrier;
    private boolean isRemoved;
    private volatile boolean isStopped;
    private long restsUntil = Alarm.NEVER;
    private @Nullable UnhandledMessage previous;

    SubscriberQueue(Subscriber<?> subscriber, HandlerCall call) {
        this.subscriber = subscriber;
        this.call = call;
    }

    /** Returns false if the message is part of the state that the subscriber took over. */
    boolean add(UnhandledMessage message) {
        MessageId id = message.published.id();
        if (!included.isEmpty() && id.number() <= included.getOrDefault(id.sender(), 0L)) {
            return false;
        }
        ClockOrder toPrevious = null;
        if (previous != null) {
            boolean isAfter = message.log == previous.log || previous.isBefore(message);
            toPrevious = isAfter ? ClockOrder.AFTER : ClockOrder.CONCURRENT;
        }
        previous = message;
        waiting.add(new Delivery(message, toPrevious));
        return true;
    }

    /** Runs an action after all messages that wait now, and before all that come later. */
    void addBarrier(Runnable action) {
        waiting.add(new Barrier(action));
    }

    /** The next thing to do for the calling thread; null if there is none now. To be followed by {@link #end}. */
    @Nullable
    Runnable next(long now) {
        Delivery again = again(now);
        if (again != null) {
            failed.remove(again);
            return begin(List.of(again), now);
        }
        Waiting next = nextNew();
        if (next instanceof Barrier barrier) {
            waiting.remove();
            isAtBarrier = true;
            return barrier.action;
        } else if (next instanceof Delivery delivery) {
            return begin(subscriber.options().concurrency() == 1 ? removeSeveral() : remove(delivery), now);
        }
        return null;
    }

    private Batch begin(List<Delivery> deliveries, long now) {
        Batch batch = new Batch(deliveries, now);
        running.add(batch);
        return batch;
    }

    private List<Delivery> remove(Delivery delivery) {
        waiting.remove(delivery);
        return List.of(delivery);
    }

    private List<Delivery> removeSeveral() {
        List<Delivery> deliveries = new ArrayList<>(Math.min(MOST_IN_A_BATCH, waiting.size()));
        while (deliveries.size() < MOST_IN_A_BATCH && waiting.peek() instanceof Delivery delivery) {
            waiting.remove();
            deliveries.add(delivery);
        }
        return deliveries;
    }

    private @Nullable Delivery again(long now) {
        for (Delivery delivery : failed) {
            if (delivery.againAt <= now) {
                return delivery;
            }
        }
        return null;
    }

    private @Nullable Waiting nextNew() {
        if (isAtBarrier
                || running.size() + failed.size() >= subscriber.options().concurrency()) {
            return null;
        }
        if (waiting.isEmpty() || running.isEmpty() && failed.isEmpty()) {
            return waiting.peek();
        }
        List<Delivery> open = new ArrayList<>(failed);
        running.forEach(batch -> open.addAll(batch.deliveries));
        int mostOpen = open.size() + MOST_OVERTAKEN;
        for (Waiting next : waiting) {
            if (!(next instanceof Delivery delivery)) {
                return null;
            }
            if (open.stream().noneMatch(other -> other.message.isBefore(delivery.message))) {
                return delivery;
            }
            if (open.size() == mostOpen) {
                return null;
            }
            open.add(delivery);
        }
        return null;
    }

    /** A thread has run a task. Returns the messages that are done. The others wait again. */
    List<Delivery> end(Runnable task, long now) {
        if (!(task instanceof Batch batch)) {
            isAtBarrier = false;
            return List.of();
        }
        running.remove(batch);
        List<Delivery> all = batch.deliveries;
        if (isRemoved) {
            return all.subList(batch.told, all.size());
        }
        int untried = batch.done;
        if (batch.hasFailed) {
            Delivery again = all.get(untried++);
            again.failed(subscriber.options(), now);
            failed.add(again);
        }
        for (int last = all.size() - 1; last >= untried; last--) {
            waiting.addFirst(all.get(last));
        }
        return batch.untold();
    }

    void stop() {
        isStopped = true;
    }

    /** The subscriber wants no more messages. Returns those that it is not given. */
    List<Delivery> remove() {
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

    /** Whether one more thread would have something to do. */
    boolean needsWorker(long now) {
        if (restsUntil <= now) {
            restsUntil = Alarm.NEVER;
        }
        return hasRoomForWorkers() && (again(now) != null || nextNew() != null);
    }

    private boolean hasRoomForWorkers() {
        return !isExpecting
                && restsUntil == Alarm.NEVER
                && workers < subscriber.options().concurrency();
    }

    /** There was no thread for it. The next one is asked for later. */
    void rest(long now) {
        isExpecting = false;
        workers--;
        restsUntil = now + REST_NANOS;
    }

    /** When the next handler that takes too long is interrupted. */
    long interruptAt() {
        long next = Alarm.NEVER;
        for (Batch batch : running) {
            next = Math.min(next, batch.interruptAt);
        }
        return next;
    }

    /** When there is something to do next without a new message. Threads that run look for it themselves. */
    long due() {
        long due = Math.min(restsUntil, interruptAt());
        for (Batch batch : running) {
            due = Math.min(due, batch.tellAt);
        }
        for (Delivery delivery : failed) {
            due = hasRoomForWorkers() ? Math.min(due, delivery.againAt) : due;
        }
        return due;
    }

    SubscriberProgress progress() {
        int attempt = 0;
        int more = 0;
        for (Batch batch : running) {
            attempt = Math.max(attempt, batch.deliveries.get(0).failures + 1);
            more += batch.waiting();
        }
        for (Delivery delivery : failed) {
            attempt = Math.max(attempt, delivery.failures);
        }
        return new SubscriberProgress(
                subscriber.name(), subscriber.topic(), waiting.size() + more, running.size() + failed.size(), attempt);
    }

    sealed interface Waiting {}

    /** An action beside which no message is handled, such as taking a snapshot. */
    private record Barrier(Runnable action) implements Waiting {}

    /** A message on its way to one subscriber. */
    static final class Delivery implements Waiting {

        final UnhandledMessage message;
        final @Nullable ClockOrder toPrevious;
        int failures;

        /** When the handler is given the message again after a failure. */
        long againAt = Alarm.NEVER;

        Delivery(UnhandledMessage message, @Nullable ClockOrder toPrevious) {
            this.message = message;
            this.toPrevious = toPrevious;
        }

        MessageId id() {
            return message.published.id();
        }

        void failed(SubscriberOptions options, long now) {
            againAt = now + options.pauseAfter(++failures).toNanos();
        }
    }

    /**
     * Messages that one thread hands to a subscriber one after another, with one step before and one after all of them. It ends early
     * when they take long, or a sender waits for a confirmation.
     */
    final class Batch implements Runnable {

        final List<Delivery> deliveries;
        final RunningBody body = new RunningBody();
        long interruptAt;

        /** How many are handled, or given up. */
        volatile int done;

        /** How many of them {@link #untold} has returned. Only in steps. */
        private int told;

        final long begun;

        /** When {@link #untold} is to be asked, as a handler takes long. */
        long tellAt;

        /** Whether the handler has failed with the message after those that are done. */
        boolean hasFailed;

        /** To be called on the thread that runs this. */
        Batch(List<Delivery> deliveries, long now) {
            this.deliveries = deliveries;
            this.interruptAt = now + subscriber.options().timeout().toNanos();
            this.begun = now;
            this.tellAt = deliveries.size() == 1 ? Alarm.NEVER : now + TELL_NANOS;
        }

        @Override
        public void run() {
            try {
                HandlerCall.Stopwatch watch = new HandlerCall.Stopwatch(call.time());
                boolean goesOn = true;
                for (int next = 0; goesOn && next < deliveries.size(); next++) {
                    Delivery delivery = deliveries.get(next);
                    hasFailed = !call.call(
                            subscriber,
                            otherKinds,
                            delivery.message,
                            delivery.failures + 1,
                            delivery.toPrevious,
                            watch);
                    done = hasFailed ? next : next + 1;
                    goesOn = !hasFailed
                            && !isStopped
                            && delivery.message.published.guarantee() != Guarantee.HANDLED
                            && watch.nanos() < QUICK_NANOS;
                }
            } finally {
                body.leave();
            }
        }

        /** The messages that are done since the last call. In a step. */
        List<Delivery> untold() {
            int first = told;
            told = done;
            return deliveries.subList(first, told);
        }

        /** How many the handler has not been given yet. */
        int waiting() {
            return Math.max(0, deliveries.size() - done - 1);
        }
    }
}
